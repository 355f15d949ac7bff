package org.martlet.storageservice.hashes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.SealedHash;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.scope.ScopeKey;
import org.martlet.storageservice.scope.ScopeKeyId;

class ListedHashesTest {
  private static final String MD5 = "900150983cd24fb0d6963f7d28e17f72";
  private static final ObjectPath PHOTOS = ObjectPath.container("AUTH_a", "fötos");
  private static final ScopeKey KEY =
      new ScopeKey(
          new ScopeKeyId("goldenkey001"),
          HexFormat.of()
              .parseHex("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f"));

  private final ListedHashes hashes = new ListedHashes(KEY, PHOTOS);

  /// The file was made with Python's `cryptography`, by the text of `disk-format.md`.
  @Test
  void opensWhatWasOnceSealed() throws IOException {
    List<String> lines =
        Files.readAllLines(Path.of("src/test/resources/golden/listed-hashes-1.txt"));
    assertThat(hashes.open(lines.get(1))).isEqualTo(lines.get(0));
    assertThat(hashes.open(lines.get(3))).isEqualTo(lines.get(2));
  }

  @Test
  void sealsEachHashAndKeepsTheOtherParameters() {
    String form =
        "#; s3_etag=#; slo_etag=#; symlink_target=c/o; symlink_target_etag=#; symlink_target_bytes=3";
    for (String hash : List.of(MD5, MD5 + "-10000", '"' + MD5 + '"', "")) {
      String row = hashes.seal(form.replace("#", hash));
      assertThat(row).matches(form.replace("#", "sealed:goldenkey001:[A-Za-z0-9+/]+"));
      assertThat(hashes.open(row)).isEqualTo(form.replace("#", hash));
    }
  }

  @Test
  void equalObjectsHaveDifferentRows() {
    assertThat(hashes.seal(MD5)).isNotEqualTo(hashes.seal(MD5));
  }

  /// An object that is encrypted in place keeps its clocks, and the larger ETag wins.
  @Test
  void aSealedRowWinsAgainstEveryClearOne() {
    assertThat(hashes.seal(MD5)).isGreaterThan("f".repeat(32));
  }

  @Test
  void aHashOpensOnlyInItsContainer() {
    String row = new ListedHashes(KEY, ObjectPath.object("AUTH_a", "fötos", "o")).seal(MD5);
    assertThat(hashes.open(row)).isEqualTo(MD5);
    for (ObjectPath other :
        List.of(ObjectPath.container("AUTH_b", "fötos"), ObjectPath.container("AUTH_a", "c"))) {
      assertThatThrownBy(() -> new ListedHashes(KEY, other).open(row)).isInstanceOf(Failure.class);
    }
  }

  @Test
  void damageNeverGivesAnotherHash() {
    String content = SealedHash.parse(hashes.seal(MD5)).orElseThrow().content();
    Random random = new Random(1);
    for (int i = 0; i < 2000; i++) {
      int from = random.nextInt(content.length());
      String damaged =
          new StringBuilder(content)
              .replace(
                  from,
                  from + random.nextInt(i % 2 == 0 ? 2 : 50),
                  Character.toString(random.nextInt(160)).repeat(random.nextInt(3)))
              .toString();
      assertThat(hashes.openOne(new SealedHash("k", damaged)).orElse(MD5)).isEqualTo(MD5);
    }
    assertThat(hashes.openOne(new SealedHash("k", content))).contains(MD5);
  }
}
