package org.martlet.cli.declare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.cli.minio.BucketDocuments;
import org.martlet.cli.minio.BucketExport;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.Seeds;
import org.martlet.control.operator.UserMistake;
import org.martlet.remote.RemoteKind;

/// Whatever a source shows as settings, its readers give a setting, a note or a [UserMistake].
class SourceSettingsFuzzTest {
  private static final List<String> ODD =
      List.of(
          "",
          " ",
          "-1",
          "0",
          "*",
          ",",
          ":",
          "<",
          "&",
          "%",
          "%ff",
          "\"",
          "[]",
          "{}",
          "[null]",
          "null",
          "true",
          "\"\"",
          "${",
          "9".repeat(20),
          "1e999",
          "\u0001",
          "ü",
          "&#0;",
          "<a/>",
          ".r:");
  private static final Pattern PIECE = Pattern.compile("(?<=>)[^<]+|\"[^\"]*\"|\\w+(?![\\w>])");
  private static final Pattern ELEMENT = Pattern.compile("(\\w+)\\(([^()]*)\\)");

  private static final Map<String, String> S3 =
      Map.ofEntries(
          xml(
              "acl",
              "AccessControlPolicy(Owner(ID(me))AccessControlList(Grant(Grantee(URI(http://acs.amazonaws.com/groups/global/AllUsers))Permission(READ))))"),
          xml(
              "cors",
              "CORSConfiguration(CORSRule(AllowedOrigin(*)AllowedMethod(GET)MaxAgeSeconds(5)))"),
          xml(
              "encryption",
              "ServerSideEncryptionConfiguration(Rule(ApplyServerSideEncryptionByDefault(SSEAlgorithm(aws:kms)KMSMasterKeyID(k))))"),
          xml(
              "lifecycle",
              "LifecycleConfiguration(Rule(ID(r)Status(Enabled)Filter(Prefix(a))Expiration(Days(9))Transition(Days(1)StorageClass(COLD))))"),
          xml(
              "notification",
              "NotificationConfiguration(QueueConfiguration(Queue(arn:minio:sqs::audit:webhook)Event(s3:ObjectCreated:*)))"),
          xml(
              "object-lock",
              "ObjectLockConfiguration(ObjectLockEnabled(Enabled)Rule(DefaultRetention(Mode(COMPLIANCE)Days(1))))"),
          xml("ownershipControls", "OwnershipControls(Rule(ObjectOwnership(BucketOwnerEnforced)))"),
          xml("publicAccessBlock", "PublicAccessBlockConfiguration(BlockPublicPolicy(true))"),
          xml("tagging", "Tagging(TagSet(Tag(Key(k)Value(v))))"),
          xml("versioning", "VersioningConfiguration(Status(Enabled)MfaDelete(Enabled))"),
          xml("website", "WebsiteConfiguration(IndexDocument(Suffix(i))ErrorDocument(Key(e)))"),
          Map.entry(
              "policy",
              """
          {"Version":"2012-10-17","Statement":[
          {"Effect":"Allow","Principal":{"AWS":["*"]},"Action":["s3:GetObject"],"Resource":"arn:aws:s3:::pics/*"},
          {"Effect":"Deny","Principal":"*","Action":"s3:*","Resource":["arn:aws:s3:::pics/a*"],
           "Condition":{"NotIpAddress":{"aws:SourceIp":"192.0.2.0/24"}}}]}
          """));

  private static final Map<String, String> SWIFT =
      Map.of(
          "x-container-read", ".r:*,.r:-bad.example.org,.rlistings,shop:ann",
          "x-container-write", "shop:ann,lab",
          "x-account-access-control", "{\"admin\":[\"shop:ann\"],\"read-only\":[\"lab\"]}",
          "x-container-meta-quota-bytes", "1000",
          "x-container-meta-temp-url-key", "hidden hidden hidden hidden",
          "x-versions-enabled", "true",
          "x-history-location", "old%20ones");

  /// @param outline has `Name(content)` for each element
  private static Map.Entry<String, String> xml(String setting, String outline) {
    return outline.contains("(")
        ? xml(setting, ELEMENT.matcher(outline).replaceAll("<$1>$2</$1>"))
        : Map.entry(setting, outline);
  }

  @Test
  @Tag("slow")
  void damagedDocumentsOfS3() {
    List<RemoteKind> kinds = List.of(RemoteKind.S3, RemoteKind.MINIO, RemoteKind.MARTLET);
    kinds.forEach(kind -> read(kind, S3));
    fuzz(
        random -> {
          try {
            read(any(kinds, random), damaged(S3, random));
          } catch (UserMistake refusal) {
            assertThat(refusal).hasMessageContaining("pics");
          }
        });
  }

  private static void read(RemoteKind kind, Map<String, String> texts) {
    var documents = new BucketDocuments("pics", kind, texts, Map.of(), note -> {});
    BucketExport export = documents.export(Optional.empty());
    Stream.of(
            export.versioning(),
            export.lock(),
            export.encryption(true, false),
            export.tags(),
            export.lifecycle(),
            export.cors(),
            export.notifications(Set.of("audit")),
            documents.website(),
            documents.ownership())
        .flatMap(Optional::stream)
        .forEach(
            document ->
                assertThat(Xml.lines(document, document.replaceFirst("(?s).*</(\\w+)>\\s*", "$1")))
                    .as(document)
                    .isNotEmpty());
    String policy = documents.grants(Map.of("", true, "o", true)).policy();
    if (!policy.isEmpty()) {
      BucketSettings.storable(policy, "pics");
    }
  }

  @Test
  void damagedHeadersOfSwift() {
    var reader =
        new SwiftSettings(
            Json.MAPPER.readTree("{\"swift\":{\"max_meta_value_length\":32}}"),
            note -> assertThat(note).doesNotContain("hidden"));
    assertThat(reader.of(SWIFT)).hasSize(SWIFT.size());
    fuzz(
        random -> {
          for (Setting.InHeader setting : reader.of(damaged(SWIFT, random))) {
            assertThat(SwiftSettings.shown(setting) + SwiftSettings.audience(setting))
                .doesNotContain("hidden");
          }
        });
  }

  private static void fuzz(Consumer<RandomGenerator> attempt) {
    for (long seed : Seeds.from(1, 2000, 6000)) {
      try {
        attempt.accept(new SplittableRandom(seed));
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  /// One of the settings, with other values or with damage at any place.
  private static Map<String, String> damaged(Map<String, String> settings, RandomGenerator random) {
    String name = any(settings.keySet().stream().sorted().toList(), random);
    StringBuilder text = new StringBuilder(settings.get(name));
    for (int left = random.nextInt(1, 3); left > 0; left--) {
      List<MatchResult> pieces = PIECE.matcher(text).results().toList();
      if (pieces.isEmpty() || random.nextInt(4) == 0) {
        int at = random.nextInt(text.length() + 1);
        text.replace(at, at + random.nextInt(4), any(ODD, random));
      } else {
        MatchResult piece = any(pieces, random);
        text.replace(piece.start(), piece.end(), any(ODD, random));
      }
    }
    return Map.of(name, text.toString());
  }

  private static <T> T any(List<T> all, RandomGenerator random) {
    return all.get(random.nextInt(all.size()));
  }
}
