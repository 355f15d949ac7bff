package org.martlet.proxyserver.auth.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.json.Golden;
import org.martlet.proxyserver.auth.keys.KeyDocument.Opened;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.seal.SealingKeysTest;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class KeyDocumentTest {
  private static final String SECRET = "a-secret-that-nobody-may-read-on-a-disk-";
  private static final AccessKey KEY =
      new AccessKey(
          "MARTAAAAAAAAAAAAAAAA",
          "test:tester3",
          "ü \" laptop",
          Instant.ofEpochSecond(1_800_000_000),
          Optional.of(Instant.ofEpochSecond(1_900_000_000)),
          true);

  private final KeyDocument document = new KeyDocument(SealingKeysTest.keys("one"));

  private String written(AccessKey key) {
    return new String(document.write(key, SECRET, new SplittableRandom(1)), StandardCharsets.UTF_8);
  }

  private Opened read(String text) {
    return document.read(text.getBytes(StandardCharsets.UTF_8));
  }

  @Property(tries = 200)
  void whatIsWrittenIsRead(
      @ForAll @LongRange(min = 0, max = 4_000_000_000L) long created,
      @ForAll @LongRange(min = 0, max = 4_000_000_000L) long expires,
      @ForAll boolean readOnly) {
    AccessKey key =
        new AccessKey(
            KEY.id(),
            KEY.user(),
            KEY.description(),
            Instant.ofEpochSecond(created),
            expires % 2 == 0 ? Optional.empty() : Optional.of(Instant.ofEpochSecond(expires)),
            readOnly);
    assertThat(read(written(key))).isEqualTo(new Opened(key, Optional.of(SECRET)));
  }

  @Test
  void aDiskTellsWhoseItIsButNotTheSecret() {
    String written = written(KEY);
    assertThat(written).contains("test:tester3").doesNotContain(SECRET);
    assertThat(read(written).toString()).doesNotContain(SECRET);
    assertThat(
            new KeyDocument(SealingKeysTest.keys("two"))
                .read(written.getBytes(StandardCharsets.UTF_8)))
        .isEqualTo(new Opened(KEY, Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource({
    "test:tester3, test:tester",
    "true, false",
    "1900000000, 1900000001",
    "MARTAAAAAAAAAAAAAAAA, MARTAAAAAAAAAAAAAAAB"
  })
  void whoChangesADiskGivesNobodyMoreRights(String before, String after) {
    String changed = written(KEY).replace(before, after);
    assertThat(changed).isNotEqualTo(written(KEY));
    assertThat(read(changed).secret()).isEmpty();
  }

  @Test
  void aLaterVersionIsNotGuessedAt() {
    assertThatThrownBy(() -> read(written(KEY).replace("\"version\":1", "\"version\":2")))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(read(written(KEY).replace("{", "{\"new\":[],"))).isEqualTo(read(written(KEY)));
  }

  /// Whatever a device gives back: a key, or that it is none.
  @Property(tries = 500)
  void damageIsToldAsSuch(
      @ForAll @IntRange(max = 300) int at, @ForAll byte other, @ForAll byte[] anything) {
    byte[] damaged = document.write(KEY, SECRET, new SplittableRandom(1));
    damaged[at % damaged.length] = other;
    for (byte[] bytes : new byte[][] {damaged, anything}) {
      try {
        document.read(bytes);
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageNotContaining(SECRET);
      }
    }
  }

  @Test
  void aPolicyCanNeitherBeIgnoredNorTakenOff() throws Exception {
    KeyDocument format = new KeyDocument(SealingKeysTest.keys("one"));
    AccessKey key =
        new AccessKey(
            "limited",
            "a:b",
            "",
            Instant.EPOCH,
            Optional.empty(),
            false,
            Optional.of(
                IdentityPolicy.read(
                    "{\"Statement\": {\"Effect\": \"Allow\", \"Action\": \"s3:Get*\", \"Resource\": \"*\"}}")));
    byte[] stored = format.write(key, "secret", new SplittableRandom(1));

    ObjectNode fields = JsonMapper.shared().readTree(stored).asObject();

    assertThat(fields.path("version").asInt()).isEqualTo(2);
    fields.put("version", 1).remove("policy");
    assertThat(format.read(JsonMapper.shared().writeValueAsBytes(fields)).secret()).isEmpty();
    try (InputStream in = getClass().getResourceAsStream("/golden/key-2.json")) {
      assertThat(format.read(in.readAllBytes()))
          .isEqualTo(new KeyDocument.Opened(key, Optional.of("secret")));
    }
  }

  @Test
  void theBytesStay() {
    Golden.roundTrip("stored-key", KeyDocument.Stored.class);
    Golden.roundTrip("stored-limited-key", KeyDocument.Stored.class);
  }

  @ParameterizedTest
  @CsvSource({"read_only", "expires"})
  void aMissingLimitOpensNoSeal(String field) {
    assertThat(read(written(KEY).replace(field, "other")).secret()).isEmpty();
  }
}
