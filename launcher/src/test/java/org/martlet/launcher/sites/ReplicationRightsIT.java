package org.martlet.launcher.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.ToIntBiFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.mirror.MirrorCommand;
import org.martlet.cli.remote.RemoteCommand;
import org.martlet.cli.user.PoliciesCommand;
import org.martlet.cli.user.ProxyClient;
import org.martlet.cli.user.S3Signature;
import org.martlet.proxyserver.auth.keys.KeyPair;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.ReplicationKey;

/// Who may replicate where, and what is said to those who may not.
@Tag("sites")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReplicationRightsIT {
  private static final String VERSIONING =
      "<VersioningConfiguration><Status>%s</Status></VersioningConfiguration>";

  private Site near;
  private Site far;

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    near = new Site(root.resolve("near"));
    far = new Site(root.resolve("far"));
    near.addRemote("far", far.url(), far.key);
  }

  @AfterAll
  void stop() {
    near.close();
    far.close();
  }

  private String set(KeyPair who, String bucket, String remote, String there) {
    return set(who, bucket, Site.configuration(remote, there, Site.ALL));
  }

  private String set(KeyPair who, String bucket, String document) {
    var response = near.as(who, "PUT", "/" + bucket + "?replication", document);
    return response.statusCode() + response.body();
  }

  private static void allow(Site site, String bucket, String user, String actions) {
    site.s3(
        "PUT",
        "/" + bucket + "?policy",
        """
    {"Statement": {"Effect": "Allow", "Principal": {"AWS": "%s"}, "Action": ["%s"],
      "Resource": ["arn:aws:s3:::%3$s", "arn:aws:s3:::%3$s/*"]}}"""
            .formatted(user, actions.replace(" ", "\", \""), bucket));
  }

  @Test
  void eachMissingStepIsNamed() throws Exception {
    near.s3("PUT", "/steps", "");
    assertThat(set(near.key, "steps", "other", "steps"))
        .startsWith("400")
        .contains("no remote other");
    near.addRemote("other", far.url(), far.key);
    assertThat(set(near.key, "steps", "other", "steps"))
        .startsWith("400")
        .contains("Versioning must be");
    near.s3("PUT", "/steps?versioning", VERSIONING.formatted("Enabled"));
    assertThat(set(near.key, "steps", "other", "steps")).startsWith("400").contains("must exist");
    far.s3("PUT", "/steps", "");
    assertThat(set(near.key, "steps", "other", "steps"))
        .startsWith("400")
        .contains("must have versioning");
    far.s3("PUT", "/steps?versioning", VERSIONING.formatted("Enabled"));
    assertThat(near.get("/steps?replication").statusCode()).isEqualTo(404);
    assertThat(set(near.key, "steps", "other", "steps")).isEqualTo("200");

    for (Site site : List.of(near, far)) {
      assertThat(
              site.as(site.key, "PUT", "/steps?versioning", VERSIONING.formatted("Suspended"))
                  .body())
          .contains("InvalidBucketState");
    }
    assertThat(near.run(1, new RemoteCommand(), "remove other"))
        .contains("replication of AUTH_main/steps");
    near.s3("DELETE", "/steps?replication", "");
    near.run(0, new RemoteCommand(), "remove other");
    far.s3("PUT", "/steps?versioning", VERSIONING.formatted("Suspended"));
  }

  @Test
  void aTenantUsesOnlyWhatAnOperatorHasGranted() throws Exception {
    KeyPair shop = near.user("shop:owner", ".admin");
    near.as(shop, "PUT", "/wares", "");
    near.as(shop, "PUT", "/wares?versioning", VERSIONING.formatted("Enabled"));
    far.versioned("shop-wares");
    near.run(0, new RemoteCommand(), "allow far --account rival --bucket *");
    assertThat(set(shop, "wares", "far", "shop-wares")).startsWith("403").contains("remote allow");
    assertThat(set(shop, "wares", "none", "shop-wares")).startsWith("403");

    near.run(0, new RemoteCommand(), "allow far --account shop --bucket shop-*");
    near.addRemote("far", far.url(), far.key);
    assertThat(near.run(0, new RemoteCommand(), "list")).contains("AUTH_shop", "shop-*");
    assertThat(set(shop, "wares", "far", "steps")).startsWith("403");
    assertThat(
            set(
                shop,
                "wares",
                Site.configuration("far", "shop-wares", Site.ALL)
                    .replace("</Bucket>", "</Bucket><Account>AUTH_x</Account>")))
        .startsWith("403");
    assertThat(set(shop, "wares", "far", "shop-wares")).isEqualTo("200");

    near.run(0, new RemoteCommand(), "disallow far --account shop --bucket shop-*");
    assertThat(set(shop, "wares", "far", "shop-wares")).startsWith("403");
    assertThat(near.run(1, new RemoteCommand(), "allow far --account shop --bucket a*b"))
        .contains("may end with *");
  }

  @Test
  void aWithdrawnGrantStopsTheMirrorsThatNoOtherGrantCovers() throws Exception {
    KeyPair lab = near.user("lab:owner", ".admin");
    near.run(0, new RemoteCommand(), "allow far --account lab --bucket lab-*");
    near.run(0, new RemoteCommand(), "allow far --account lab --bucket lab-kept");
    for (String bucket : List.of("lab-kept", "lab-ended")) {
      near.as(lab, "PUT", "/" + bucket, "");
      near.as(lab, "PUT", "/" + bucket + "?versioning", VERSIONING.formatted("Enabled"));
      far.versioned(bucket);
      assertThat(set(lab, bucket, "far", bucket)).isEqualTo("200");
    }
    near.run(1, new RemoteCommand(), "disallow far --account lab --bucket lab-ended");
    assertThat(mirrorsOf("lab/lab-ended")).doesNotContain("broken");

    near.run(0, new RemoteCommand(), "disallow far --account lab --bucket lab-*");

    assertThat(mirrorsOf("lab/lab-ended")).contains("broken");
    assertThat(mirrorsOf("lab/lab-kept")).contains("far:lab-kept").doesNotContain("broken");
    assertThat(set(lab, "lab-ended", "far", "lab-ended")).startsWith("403");
  }

  private String mirrorsOf(String bucket) throws Exception {
    return near.run(0, new MirrorCommand(), "status " + bucket);
  }

  @Test
  void theSenderMustReadTheSourceAndOwnALocalDestination() throws Exception {
    KeyPair clerk = near.user("main:clerk");
    near.versioned("books");
    near.versioned("copies");
    String local =
        Site.configuration("x", "copies", Site.ALL).replace("martlet:replication::x", "aws:s3::");
    allow(near, "books", "main:clerk", "s3:PutReplicationConfiguration s3:GetObject");
    assertThat(set(clerk, "books", local)).startsWith("403").contains("s3:GetObjectVersion");
    near.s3("PUT", "/books?acl", "", "x-amz-acl", "public-read");
    allow(near, "books", "main:clerk", "s3:PutReplicationConfiguration s3:GetObjectVersion");
    assertThat(set(clerk, "books", local)).startsWith("403").contains("s3:GetObject");
    allow(near, "books", "main:clerk", "s3:*");
    assertThat(set(clerk, "books", local)).startsWith("403").contains("Only an owner");
    assertThat(set(near.key, "books", local)).isEqualTo("200");
  }

  @Test
  void anOwnerAtTheDestinationCannotGrantTheRight() throws Exception {
    near.versioned("owned");
    far.versioned("owned");
    near.addRemote("owner", far.url(), far.user("main:owner", ".admin"));
    allow(far, "owned", "main:owner", "s3:ReplicateObject");
    assertThat(set(near.key, "owned", "owner", "owned")).startsWith("400").contains(".replicator");
  }

  @Test
  void theStoredKeyChangesNothingAndEndsWithItsOrigin() throws Exception {
    KeyPair given = far.user("main:second", ".admin", ".reseller_admin");
    near.addRemote("second", far.url(), given);
    RemoteAccess stored =
        ReplicationKey.from(RemoteAccess.s3(far.url(), given.id(), given.secret()));
    assertThat(near.run(0, new RemoteCommand(), "list")).contains(stored.login());
    far.versioned("kept");
    String version = "/kept/a?versionId=" + far.put("/kept/a", "text");
    var signature =
        new S3Signature(stored.login(), stored.secret(), far.api.proxy().host(), Instant.now());
    ToIntBiFunction<String, String> status =
        (method, target) ->
            far.api
                .proxy()
                .send(
                    new ProxyClient.Call(
                        method, target, signature.of(method, target, new byte[0]), ""))
                .statusCode();

    assertThat(status.applyAsInt("GET", version)).isEqualTo(200);
    assertThat(status.applyAsInt("DELETE", version)).isEqualTo(403);
    assertThat(status.applyAsInt("PUT", "/kept?lifecycle")).isEqualTo(403);
    assertThat(status.applyAsInt("POST", "/kept?replica")).isEqualTo(400);
    far.api.revoke(given.id());
    assertThat(status.applyAsInt("GET", version)).isEqualTo(403);
  }

  @Test
  void onlyAKeyThatMayReadMakesAReplicaPublic(@TempDir Path work) throws Exception {
    near.versioned("shown");
    far.versioned("shown");
    KeyPair blind = far.user("main:blind", ".replicator");
    Path policy =
        Files.writeString(
            work.resolve("policy.json"),
            """
            {"Version": "2012-10-17", "Statement": {"Effect": "Allow",
              "Action": ["s3:ReplicateObject", "s3:GetBucketLocation"], "Resource": "arn:aws:s3:::shown*"}}""");
    far.run(0, new PoliciesCommand(), "set replicate " + policy + " --account main");
    far.run(0, new PoliciesCommand(), "attach replicate --user main:blind");
    near.addRemote("blind", far.url(), blind);
    near.replicate("shown", "blind", Site.ALL);
    near.put("/shown/later", "secret");
    near.run(0, new MirrorCommand(), "status shown --wait");
    near.s3("PUT", "/shown/later?acl", "", "x-amz-acl", "public-read");
    near.put("/shown/new", "secret", "x-amz-acl", "public-read");
    near.run(0, new MirrorCommand(), "status shown --wait");
    assertThat(far.s3("GET", "/shown/later?acl", "").body()).doesNotContain("AllUsers");
    assertThat(far.s3("GET", "/shown/new?acl", "").body()).doesNotContain("AllUsers");

    allow(far, "shown", "main:blind", "s3:GetObject s3:GetObjectVersion");
    near.put("/shown/open", "text", "x-amz-acl", "public-read");
    near.run(0, new MirrorCommand(), "status shown --wait");
    assertThat(far.s3("GET", "/shown/open?acl", "").body()).contains("AllUsers");
  }
}
