package org.martlet.cli.minio;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.proxyserver.s3.settings.AccessSettings;
import org.martlet.remote.RemoteKind;

class BucketDocumentsTest {
  private static final String ACL =
      "<AccessControlPolicy><Owner><ID>me</ID></Owner><AccessControlList>"
          + "<Grant><Grantee><ID>me</ID></Grantee><Permission>FULL_CONTROL</Permission></Grant>"
          + "<Grant><Grantee><ID>friend</ID></Grantee><Permission>WRITE</Permission></Grant>"
          + "<Grant><Grantee><URI>http://acs.amazonaws.com/groups/global/AllUsers</URI></Grantee>"
          + "<Permission>READ</Permission></Grant></AccessControlList></AccessControlPolicy>";
  private static final String PUBLIC = "'Effect':'Allow','Principal':'*'";
  private static final String DENY = "'Effect':'Deny','Principal':'*','Condition':";
  private static final Map<String, Boolean> SERVED = Map.of("", true, "o", true);

  private final List<String> notes = new ArrayList<>();

  private BucketDocuments read(Map<String, String> texts, String... refused) {
    return new BucketDocuments(
        "pics",
        RemoteKind.S3,
        texts,
        Maps.toMap(List.of(refused), any -> "AccessDenied"),
        notes::add);
  }

  private static String policy(String... statements) {
    return Stream.of(statements)
        .map(one -> "{" + one + ",'Action':'s3:GetObject','Resource':'arn:aws:s3:::pics/*'}")
        .collect(Collectors.joining(",", "{'Version':'2012-10-17','Statement':[", "]}"))
        .replace('\'', '"');
  }

  @Test
  void aPublicAclOpensOnlyTheListing() {
    var grants = read(Map.of("acl", ACL)).grants(SERVED);

    assertThat(grants.readers()).isEqualTo(".s3:.r:*");
    assertThat(grants.policy()).isEmpty();
    assertThat(notes).containsExactly("acl: WRITE for friend is left out");
  }

  @Test
  void aPublicPolicyNeedsAnObjectThatWasServedAndNoneThatWasRefused() {
    String denial = DENY + "{'Bool':{'aws:SecureTransport':'false'}}";
    BucketDocuments documents = read(Map.of("policy", policy(denial, PUBLIC), "acl", ACL));

    assertThat(documents.grants(SERVED).policy()).isEqualTo(policy(denial, PUBLIC));
    assertThat(documents.grants(Map.of("", true)).policy()).isEqualTo(policy(denial));
    assertThat(documents.grants(Map.of("a", true, "b", false)).policy()).isEqualTo(policy(denial));
    assertThat(documents.grants(Map.of("", false)).readers()).isEmpty();
  }

  @Test
  void aPolicyOfMinioIsLeftOutIfAStrangerIsRefused() {
    var documents =
        new BucketDocuments(
            "pics", RemoteKind.MINIO, Map.of("policy", policy(PUBLIC)), Map.of(), notes::add);

    assertThat(documents.grants(Map.of("", false, "o", true)).policy()).contains("GetObject");
    assertThat(documents.grants(Map.of("", false)).policy()).contains("GetObject");
    assertThat(documents.grants(Map.of("o", false)).policy()).isEmpty();
  }

  @Test
  void aRequestFromANetworkThatThePolicyNamesProvesNoAcl() {
    String office = PUBLIC + ",'Condition':{'IpAddress':{'aws:SourceIp':'192.0.2.0/24'}}";

    var grants = read(Map.of("policy", policy(office), "acl", ACL)).grants(SERVED);

    assertThat(grants.policy()).isEqualTo(policy(office));
    assertThat(grants.readers()).isEmpty();
    assertThat(grants.block()).contains("IgnorePublicAcls").doesNotContain("Restrict");
  }

  @Test
  void cephsNameForThePublicAccessBlockIsUnderstood() {
    String block =
        "<BlockPublicAccessBlockConfiguration><BlockPublicAcls>false</BlockPublicAcls></BlockPublicAccessBlockConfiguration>";

    assertThat(read(Map.of("publicAccessBlock", block)).grants(SERVED).block()).isEmpty();
    assertThat(notes).isEmpty();
  }

  @Test
  void whatOnlyAmazonHasIsNamedAndCostsNothingElse() {
    String tags =
        "<Tagging><TagSet><Tag><Key>aws:cloudformation:stack-id</Key><Value>1</Value></Tag>"
            + "<Tag><Key>team</Key><Value>blue</Value></Tag></TagSet></Tagging>";
    String encryption =
        "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>AES256</SSEAlgorithm>"
            + "</ApplyServerSideEncryptionByDefault><BlockedEncryptionTypes><EncryptionType>SSE-C</EncryptionType>"
            + "</BlockedEncryptionTypes></Rule></ServerSideEncryptionConfiguration>";
    BucketExport export =
        read(Map.of("tagging", tags, "encryption", encryption)).export(Optional.empty());

    assertThat(export.tags().orElseThrow()).contains("team").doesNotContain("aws:");
    assertThat(export.encryption(true, false)).isPresent();
    assertThat(String.join("\n", notes))
        .contains("aws:cloudformation:stack-id", "BlockedEncryptionTypes");
  }

  @Test
  void namesOfTheSourceGetNoRights() {
    String given =
        policy(
            PUBLIC,
            "'Effect':'Allow','Principal':{'AWS':'main:ann'}",
            "'Effect':'Allow','NotPrincipal':{'AWS':'main:ann'}",
            PUBLIC + ",'Condition':{'StringEquals':{'aws:username':'ann'}}");

    assertThat(read(Map.of("policy", given)).grants(SERVED).policy()).isEqualTo(policy(PUBLIC));
    assertThat(notes).hasSize(3);
  }

  @Test
  void aLostDenyClosesTheBucketAndOthersStay() {
    String kept = DENY + "{'Bool':{'aws:SecureTransport':'false'}}";
    String given = policy(PUBLIC, kept, DENY + "{'StringNotEquals':{'aws:SourceVpc':'vpc-1'}}");

    var grants = read(Map.of("policy", given, "acl", ACL)).grants(SERVED);

    assertThat(grants.policy()).isEqualTo(policy(kept));
    assertThat(grants.block()).contains(AccessSettings.BLOCKED);
  }

  @Test
  void whatCannotBeReadIsNotTakenForUnset() {
    assertThat(read(Map.of("policy", policy(PUBLIC)), "publicAccessBlock").grants(SERVED).policy())
        .isEmpty();
    assertThat(read(Map.of("acl", ACL), "policy").grants(SERVED).policy()).isEmpty();
    assertThat(read(Map.of(), "versioning").tellsHistory()).isFalse();
    assertThat(read(Map.of("versioning", "<html/>")).tellsHistory()).isFalse();
    assertThat(read(Map.of(), "object-lock").tellsHistory()).isTrue();
  }

  @Test
  void onlySettingsWithContentAreNamedAsLost() {
    BucketDocuments documents =
        read(
            Map.of(
                "logging", "<BucketLoggingStatus/>",
                "replication",
                    "<ReplicationConfiguration><Role>r</Role></ReplicationConfiguration>",
                "website",
                    "<WebsiteConfiguration><IndexDocument><Suffix>i</Suffix></IndexDocument><RoutingRules/></WebsiteConfiguration>"));

    documents.export(Optional.empty());

    assertThat(documents.website().orElseThrow()).doesNotContain("RoutingRules");
    assertThat(notes)
        .containsExactly("replication is left out", "website: its redirects are left out");
  }
}
