package org.martlet.storageservice.likeness;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Attributes;
import org.martlet.remote.SourceAcl;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.object.Retention;

class LikenessTest {
  private static final String ALL = "http://acs.amazonaws.com/groups/global/AllUsers";
  private static final Headers STORED =
      Headers.of("ETag", "\"e\"", "Content-Length", "3", "X-Object-Meta-A", "1");
  private static final Likeness HERE = Likeness.of(STORED, false);
  private static final Likeness HEAD =
      Likeness.of(
          new SourceVersion(
              "b",
              "n",
              "null",
              Instant.EPOCH,
              "e",
              3,
              Map.of(),
              Map.of("a", "1"),
              SourceVersion.S3.PLAIN));
  private static final Likeness THERE = HEAD.withTags(Map.of()).withAcl(Optional.empty());

  @Test
  void whatWasNotAskedIsNotEqual() {
    assertThat(THERE.against(HERE).isEmpty()).isTrue();
    assertThat(HEAD.against(HERE).sentences()).isEqualTo("Not compared: acl, tags.");
    assertThat(THERE.against(HERE.notKnowing(Aspect.ETAG)).sentences())
        .isEqualTo("Not compared: etag.");
    assertThat(Likeness.UNKNOWN.against(Likeness.UNKNOWN).verdicts())
        .hasSize(Aspect.values().length);
  }

  @Test
  void namesEachAspectAndHeaderThatDiffers() {
    Likeness other =
        THERE
            .withSize(4)
            .withEtag("f")
            .withHeaders(Map.of("expires", "0"))
            .withTags(Map.of("t", ""))
            .withAcl(PublicAcl.EVERYBODY)
            .withRetention(Optional.of(new Retention(false, 9)))
            .withLegalHold(true)
            .withEncryption(true)
            .withChecksum("CRC32 FULL_OBJECT AAAAAA==");

    assertThat(other.against(HERE).sentences())
        .isEqualTo(
            "It differs in: acl, checksum, encryption, etag, expires, legal-hold, retention, size, tags, x-object-meta-a.");
    assertThat(HERE.against(other).only(Differences.Verdict.STRICTER).sentences())
        .isEqualTo("The copy is better protected in: encryption, legal-hold, retention.");
  }

  @Test
  void aLongerRetentionInAWeakerModeIsNotStricter() {
    Likeness compliance = HERE.withRetention(Optional.of(new Retention(true, 9)));
    Likeness governance = HERE.withRetention(Optional.of(new Retention(false, 10)));

    assertThat(compliance.against(governance).sentences()).isEqualTo("It differs in: retention.");
    assertThat(compliance.at(Instant.ofEpochSecond(9)).against(HERE).isEmpty()).isTrue();
  }

  @Test
  void aGrantThatHasNoFormHereIsADifference() {
    var own = new SourceAcl.Grant("me", "FULL_CONTROL");
    var read = new SourceAcl.Grant(ALL, "READ");
    var write = new SourceAcl.Grant(ALL, "WRITE");
    Likeness open = HERE.withAcl(PublicAcl.EVERYBODY);

    assertThat(granting(own).against(HERE.withAcl(PublicAcl.NOBODY)).isEmpty()).isTrue();
    assertThat(granting(own, read).against(open).isEmpty()).isTrue();
    assertThat(granting(own, read, write).against(open).has(Aspect.ACL)).isTrue();
  }

  @Test
  void aManifestStandsForItsParts() {
    Headers manifest =
        STORED
            .copy()
            .set("ETag", "of the manifest")
            .set("Content-Length", "500")
            .set(Attributes.SLO_FLAG, "True")
            .set(Attributes.SLO_SIZE, "3")
            .set(Attributes.SLO_ETAG, "e");

    assertThat(THERE.against(Likeness.of(manifest, false)).isEmpty()).isTrue();
  }

  private static Likeness granting(SourceAcl.Grant... grants) {
    return THERE.withAcl(Optional.of(new SourceAcl("me", List.of(grants))));
  }
}
