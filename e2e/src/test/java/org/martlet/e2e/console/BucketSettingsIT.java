package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.e2e.LocalMirror;
import org.openqa.selenium.Keys;

/// The settings of a bucket, by keyboard, and what the APIs show of them afterwards.
@Tag("browser")
class BucketSettingsIT extends BucketCase {
  private static final String META = "X-Container-Meta-";

  @Test
  void aPolicyIsTriedBeforeItIsSavedAndCannotLockItsOwnerOut() throws Exception {
    create("settings-policy");
    s3("PUT", "/public/a", "hello");
    String denial =
        """
        {"Statement": [{
          "Effect": "Deny", "Principal": "*",
          "Action": "s3:*",
          "Resource": "arn:aws:s3:::settings-policy*"}]}""";
    s3("PUT", "?policy", denial);
    visit();
    Keyboard policy = unfold("Bucket policy");
    policy.fill("Policy", denial.replace("s3:*", "s3:Fly"));
    policy.press("Save");
    policy.press("Go to line 3");
    policy.fill("Policy", denial.replace("policy*", "policy/private/"));
    policy.press("Check who may do what");
    awaitIn(policy, "does not cover the objects below it");
    policy.press("Only with HTTPS");
    policy.press("Save");
    browser.awaitText("You could no longer list this bucket");
    keyboard.press("Cancel");
    policy.press("Everybody reads one folder");
    policy.press("Check who may do what");
    awaitIn(policy, "For some files or under conditions, may read.");
    policy.fill("File", "public/a");
    browser.keys(Keys.ENTER);
    awaitIn(policy, "Allowed: policy, statement PublicFolder");
    assertThat(stored("policy")).isEqualTo(denial);
    saveDespite(policy, "This policy is public");
    assertThat(anonymous("public/a").body()).isEqualTo("hello");

    Keyboard block = unfold("Block Public Access");
    block.press("Keep an existing public policy");
    save(block);
    browser.awaitText("Decided by: public access block");
    assertThat(anonymous("public/a").statusCode()).isEqualTo(401);
    Keyboard ownership = unfold("Object Ownership");
    ownership.choose("ACLs", "ACLs are off");
    save(ownership);
    assertThat(stored("ownershipControls")).contains("BucketOwnerEnforced");
    look("bucket-policy");
    theEditorFindsTheLineOfARefusalInAnyText();
  }

  @Test
  void aReplicatedBucketSaysWhereItGoes() {
    bucket = "settings-mirrored";
    try (var s3 = tenant.s3()) {
      LocalMirror.create(s3, bucket);
      visit();
      browser.awaitText("Replicated to settings-mirrored-copy");
      awaitIn(unfold("Replication"), "All files go to settings-mirrored-copy.");
      look("bucket-replication");

      s3.deleteBucketReplication(delete -> delete.bucket(bucket));
      visit();
      awaitIn(unfold("Replication"), "This bucket has no replication rules.");
    }
  }

  private void theEditorFindsTheLineOfARefusalInAnyText() {
    Object lines =
        browser.run(
            """
        const text = arguments[0];
        return import('./js/policy/locate.js').then(({ lineOf }) => {
          let seed = 7;
          const any = () => (seed = seed * 16807 % 2147483647) % text.length;
          for (let i = 0; i < 2000; i++) {
            const broken = text.slice(0, any()) + text.slice(any());
            if (lineOf(broken, 'Statement 2: Effect') > broken.split('\\n').length) return broken;
          }
          return ['Version must be "2012-10-17".', 'Statement a}: It needs either Action or NotAction.',
            'Statement 2: Effect must be "Allow" or "Deny".', 'Statement 2 has "Akt", which is not known.',
            'The policy is no JSON: line 3, column 1: x', 'The server does not answer.'].map(one => lineOf(text, one) ?? 0);
        });""",
            """
        {"Version": "1", "Statement": [
          {"Sid": "a}", "Effect": "Allow", "Principal": {"AWS": "x"}},
          {
           "Effect": "Alow",
           "Akt": 1}]}""");
    assertThat(lines).isEqualTo(List.of(1L, 2L, 4L, 5L, 3L, 0L));
  }

  @Test
  void newFilesAreEncryptedByTheDefault() throws Exception {
    create("settings-encryption");
    visit();
    Keyboard encryption = unfold("Encryption");
    encryption.choose("Default encryption", "SSE-KMS");
    encryption.fill("KMS key ID", "unknown");
    encryption.press("Block uploads");
    encryption.press("Save");
    awaitIn(encryption, "no KMS key with this id");
    look("bucket-encryption-refused");
    encryption.choose("Default encryption", "SSE-S3");
    save(encryption);
    awaitIn(encryption, "SSE-S3; SSE-C is blocked");
    client.put("/settings-encryption/a", new byte[1]);
    assertThat(
            client
                .head("/settings-encryption/a?details")
                .headers()
                .firstValue("X-Object-Encryption"))
        .contains("SSE-S3");
    encryption.choose("Default encryption", "None");
    saveDespite(encryption, "Encrypted files stay encrypted");
    assertThat(stored("encryption")).contains("SSE-C").doesNotContain("AES256");
  }

  @Test
  void aLifecycleRuleSaysWhatItWouldRemove() throws Exception {
    create("settings-rules");
    s3("PUT", "/logs/a", "old");
    s3("PUT", "/keep", "other");
    s3("POST", "/logs/open?uploads", "");
    visit();
    Keyboard versioning = unfold("Versioning");
    versioning.press("Keep earlier versions");
    save(versioning);
    s3("PUT", "/logs/a", "newer");
    Keyboard rules = unfold("Lifecycle rules");
    rules.press("Add rule");
    rules.fill("Only names that begin with", "logs/");
    rules.choose("Current files", "Delete them from a date on");
    rules.type("Date", "01012020");
    rules.fill("Days to keep earlier versions", "7");
    rules.fill("Days to keep unfinished uploads", "2");
    awaitIn(rules, "“logs/”: deletes them from 2020-01-01 on");
    rules.press("Show what would be removed");
    awaitIn(rules, "Later: 1 earlier version (3 bytes), 1 unfinished upload.");
    saveDespite(rules, "Due for removal now: 1 file (5 bytes).");
    assertThat(stored("lifecycle"))
        .contains("<Prefix>logs/<", "<Date>2020-01-01T", "<NoncurrentDays>7<", "Initiation>2<");
    rules.press("Remove rule 1");
    save(rules);
    assertThat(stored("lifecycle")).contains("NoSuchLifecycleConfiguration");

    Keyboard lock = unfold("Object Lock");
    lock.press("Use Object Lock");
    lock.choose("Default retention", "Compliance");
    lock.fill("Period", "3");
    saveDespite(lock, "Nobody can delete a new version for 3 days");
    assertThat(stored("object-lock")).contains("<Mode>COMPLIANCE</Mode><Days>3</Days>");
    awaitIn(versioning, "versioning stays on");
    look("bucket-lock");
  }

  @Test
  void whatTheSwiftApiHasSetSurvivesAndAnotherUsersChangeIsNoticed() throws Exception {
    String referrers = ".r:*,.r:-.example.com,.rlistings";
    create(
        "settings-swift",
        "X-Container-Read",
        referrers,
        META + "Quota-Bytes",
        "1073741825",
        META + "Web-Error",
        "e.html",
        META + "Web-Listings",
        "yes",
        META + "Colour",
        "blue",
        META + "Temp-URL-Key",
        "hidden");
    s3("PUT", "/index.html", "front");
    visit();
    Keyboard acl = unfold("ACL");
    acl.fill("Users who may read", tenant.guest());
    acl.fill("Users who may write", "admin");
    saveDespite(acl, "is no user or group of");
    browser.awaitText("Members of admin");
    assertThat(header("X-Container-Read")).isEqualTo(referrers + "," + tenant.guest());
    assertThat(header("X-Container-Write")).isEqualTo("admin");

    Keyboard website = unfold("Website");
    website.fill("Index page", "index.html");
    website.fill("Page for all errors", "öh.html");
    save(website);
    assertThat(anonymous("").body()).isEqualTo("front");
    assertThat(stored("website")).contains("öh.html");
    assertThat(header(META + "Web-Error")).isEqualTo("e.html");
    assertThat(header(META + "Web-Listings")).isEqualTo("yes");

    Keyboard quota = unfold("Quota");
    quota.fill("Number of files", "50");
    client.post("/" + bucket, META + "Quota-Count", "7");
    quota.press("Save");
    awaitIn(quota, "It is now: 1073741825 bytes, 7 files.");
    assertThat(header(META + "Quota-Count")).isEqualTo("7");
    quota.press("Replace it");
    awaitIn(quota, "Saved.");
    assertThat(header(META + "Quota-Count")).isEqualTo("50");
    assertThat(header(META + "Quota-Bytes")).isEqualTo("1073741825");

    Keyboard metadata = unfold("Metadata");
    metadata.fill("Key", "shade");
    keyboard.press("Files");
    browser.awaitText("Your changes are not saved: Metadata.");
    keyboard.press("Cancel");
    save(metadata);
    assertThat(header(META + "Shade")).isEqualTo("blue");
    assertThat(header(META + "Colour")).isEmpty();
    look("bucket-swift");
    keyboard.press("End all links");
    browser.awaitText("This cannot be undone");
    assertThat(header(META + "Temp-URL-Key")).isEqualTo("hidden");
    keyboard.press("End all links");
    browser.awaitText("have ended");
    assertThat(header(META + "Temp-URL-Key")).isEmpty();
  }

  @Test
  void documentsWithEveryElementSurviveAChangeOfOneField() throws Exception {
    create("settings-whole");
    putEveryElement();
    client.post("/" + bucket, META + "Access-Control-Allow-Origin", "https://swift.example");
    visit();
    changesOnly("Lifecycle rules", "Name", "lifecycle");
    changesOnly("CORS", "Name", "cors");
    changesOnly("Inventory", "Name", "inventory");
    changesOnly("Tags", "Value", "tagging");
    changesOnly("Event notifications", "Name", "notification");
    assertThat(header(META + "Access-Control-Allow-Origin")).isEqualTo("https://swift.example");
    look("bucket-whole");
  }

  private void changesOnly(String title, String lastField, String setting) throws Exception {
    String before = stored(setting);
    Keyboard section = unfold(title);
    section.fill(lastField, "after");
    save(section);
    assertThat(stored(setting)).contains(">after<").isEqualTo(before.replace("before", "after"));
  }

  private void putEveryElement() throws Exception {
    s3(
        "PUT",
        "?lifecycle",
        """
        <LifecycleConfiguration>
        <Rule><ID>old</ID><Status>Disabled</Status><Prefix> a&amp;&#10;é</Prefix>
          <Expiration><Date>2099-01-01T00:00:00Z</Date></Expiration></Rule>
        <Rule><ID>markers</ID><Status>Enabled</Status><Filter><Prefix/></Filter>
          <Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration></Rule>
        <Rule><ID>uploads</ID><Status>Enabled</Status><Filter><And><Prefix>x</Prefix></And></Filter>
          <Expiration><ExpiredObjectDeleteMarker>false</ExpiredObjectDeleteMarker></Expiration>
          <AbortIncompleteMultipartUpload><DaysAfterInitiation>2</DaysAfterInitiation></AbortIncompleteMultipartUpload></Rule>
        <Rule><ID>before</ID><Status>Enabled</Status><Filter><And><Prefix>logs/</Prefix>
          <Tag><Key>b</Key><Value/></Tag><Tag><Key>a</Key><Value>1</Value></Tag>
          <ObjectSizeGreaterThan>0</ObjectSizeGreaterThan><ObjectSizeLessThan>1048576</ObjectSizeLessThan></And></Filter>
          <Expiration><Days>30</Days></Expiration><NoncurrentVersionExpiration><NoncurrentDays>7</NoncurrentDays>
          <NewerNoncurrentVersions>3</NewerNoncurrentVersions></NoncurrentVersionExpiration></Rule>
        </LifecycleConfiguration>""");
    s3(
        "PUT",
        "?cors",
        """
        <CORSConfiguration><CORSRule><ID>before</ID><AllowedOrigin>https://*.example.com</AllowedOrigin>
        <AllowedOrigin>https://b.example</AllowedOrigin><AllowedMethod>PUT</AllowedMethod><AllowedMethod>GET</AllowedMethod>
        <AllowedHeader>x-amz-*</AllowedHeader><ExposeHeader>ETag</ExposeHeader><MaxAgeSeconds>0</MaxAgeSeconds>
        </CORSRule></CORSConfiguration>""");
    s3(
        "PUT",
        "?inventory&id=before",
        """
        <InventoryConfiguration><Id>before</Id><IsEnabled>false</IsEnabled><Destination><S3BucketDestination>
        <AccountId>AUTH_%s</AccountId><Bucket>arn:aws:s3:::settings-whole</Bucket><Format>CSV</Format>
        <Prefix>lists</Prefix></S3BucketDestination></Destination><Schedule><Frequency>Weekly</Frequency></Schedule>
        <IncludedObjectVersions>All</IncludedObjectVersions><Filter><Prefix>a </Prefix></Filter>
        <OptionalFields><Field>ObjectOwner</Field><Field>Size</Field></OptionalFields></InventoryConfiguration>"""
            .formatted(tenant.account()));
    s3(
        "PUT",
        "?tagging",
        """
        <Tagging><TagSet><Tag><Key>a é</Key><Value/></Tag><Tag><Key>z</Key><Value>before</Value></Tag></TagSet></Tagging>""");
    s3(
        "PUT",
        "?notification",
        """
        <NotificationConfiguration><QueueConfiguration><Id>before</Id><Queue>arn:martlet:sqs::hook:webhook</Queue>
        <Event>s3:ObjectRemoved:*</Event><Event>s3:ObjectCreated:Copy</Event><Filter><S3Key>
        <FilterRule><Name>prefix</Name><Value>a+b%2B/</Value></FilterRule>
        <FilterRule><Name>suffix</Name><Value>.jpg</Value></FilterRule></S3Key></Filter>
        </QueueConfiguration></NotificationConfiguration>""");
  }
}
