package org.martlet.storageservice.hashes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.S3Etags;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.S3Rows;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.KeyFailure.Reason;
import org.martlet.storageservice.scope.MemoryScopeKeys;

class OpenedPagesTest {
  private static final String MD5 = "900150983cd24fb0d6963f7d28e17f72";
  private static final ObjectPath BUCKET = ObjectPath.container("AUTH_a", "c");
  private static final BackendRequest GET = BackendRequest.of("GET", BUCKET, new Headers(), "tx");

  private final MemoryScopeKeys keys = new MemoryScopeKeys();

  private String seal(ObjectPath bucket, String hash) {
    return new ListedHashes(keys.forWriting(bucket, Optional.empty()), bucket).seal(hash);
  }

  private BackendAnswer read(String type, byte[] page) throws InterruptedException {
    Headers headers = Headers.of("Content-Type", type, BackendHeaders.SEALED_HASHES, "true");
    BackendAnswer answer = new BackendAnswer(200, headers, Body.of(page), Optional.empty());
    return new OpenedPages((request, newest) -> answer, keys).read(GET, false);
  }

  private String json(String page) throws Exception {
    Body body = read("application/json", page.getBytes(UTF_8)).body();
    return new String(Bodies.readAll(body, 1 << 24).get(), UTF_8);
  }

  private List<String> s3(String... etags) throws Exception {
    ByteArrayOutputStream page = new ByteArrayOutputStream();
    for (String etag : etags) {
      page.write(S3Rows.group(List.of(S3Row.prefix("o").withEtag('"' + etag + '"'))));
    }
    page.write(S3Rows.end());
    List<String> opened = new ArrayList<>();
    S3Rows.read(
        new BlockingBody(read(S3Rows.TYPE, page.toByteArray()).body()).stream(),
        row -> opened.add(Conditions.unquoted(row.etag())));
    return opened;
  }

  @Test
  void aPageWithoutSealedHashesIsNotTouched() throws Exception {
    BackendAnswer page = BackendAnswer.withoutBody(200, null);
    assertThat(new OpenedPages((request, newest) -> page, keys).read(GET, false)).isSameAs(page);
  }

  @Test
  void onlyHashFieldsAreOpenedHoweverLongThePageIs() throws Exception {
    String hash = seal(BUCKET, MD5);
    String row =
        """
        {"name":"ü\\",\\"hash\\":\\"@","bytes":3,"hash":"#","s3_etag":"\\"#\\"","slo_etag":"\\"#\\"",\
        "symlink_etag":"#","symlink_path":"@","content_type":"@","is_latest":true},\
        {"name":"@","hash":"#; x=@"},{"subdir":"@"},{"hash":"clear"}"""
            .replace("@", hash);
    String page = "[" + String.join(",", Collections.nCopies(300, row)) + "]";
    assertThat(json(page.replace("#", hash))).isEqualTo(page.replace("#", MD5));
  }

  @Test
  void aPageThatBreaksOffIsNotCompleted() throws Exception {
    assertThat(read("application/json", "[{\"hash\":\"x\"}".getBytes(UTF_8)).status())
        .isEqualTo(503);
    assertThat(read(S3Rows.TYPE, S3Rows.group(List.of(S3Row.prefix("o")))).status()).isEqualTo(503);
  }

  @Test
  void theEtagsOfS3AreAsWithoutEncryption() throws Exception {
    for (String form :
        List.of(
            "#",
            "#; slo_etag=#",
            "#; s3_etag=#-2; slo_etag=#-2",
            "#; symlink_target=c/o",
            "#; symlink_target=c/o; symlink_target_etag=\"#\"")) {
      String row = form.replace("#", MD5);
      assertThat(s3(S3Etags.ofRow(seal(BUCKET, row)))).containsExactly(S3Etags.ofRow(row));
    }
  }

  @Test
  void anotherTenantsHashAndALostKeyLeaveTheOtherRowsAlone() throws Exception {
    String lost = seal(BUCKET, MD5);
    keys.destroy(keys.forWriting(BUCKET, Optional.empty()).id());
    String foreign = seal(ObjectPath.container("AUTH_b", "c"), MD5);
    assertThat(s3(lost, foreign, "sealed:", "sealed:../x:y", seal(BUCKET, MD5)))
        .map(etag -> etag.replaceAll("withheld\\.(\\w+)\\.[0-9a-f]{16}-N", "$1"))
        .containsExactly("lost", "damaged", "damaged", "damaged", MD5);
  }

  @Test
  void withoutAKeyObjectsLookDifferentAndInternalUsersGetTheFailure() throws Exception {
    String[] twins = {seal(BUCKET, MD5), seal(BUCKET, MD5)};
    for (Reason reason : Reason.values()) {
      keys.fail(reason);
      List<String> etags = s3(twins);
      assertThat(etags).doesNotHaveDuplicates();
      assertThatThrownBy(() -> WithheldHash.mustBeTrue(etags.getFirst()))
          .isInstanceOfSatisfying(
              KeyFailure.class, failure -> assertThat(failure.reason()).isEqualTo(reason));
    }
  }

  @Test
  void aKeyManagerThatHangsIsNotWaitedFor() {
    String hash = seal(BUCKET, MD5);
    // The keys answer only when they get this lock.
    synchronized (keys) {
      assertThat(new HashOpener(keys, BUCKET, Duration.ZERO).open(hash))
          .matches(WithheldHash::isTemporary);
    }
  }
}
