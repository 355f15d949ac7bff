package org.martlet.proxyserver.swift.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.container.SharedMemory;

class ArchiveUploadTest {
  private static final BulkConfig CONFIG =
      new BulkConfig(
          new BulkConfig.Deletions(1, 1, 1),
          new BulkConfig.Extractions(3, 2),
          Duration.ofMinutes(1));

  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final ArchiveUpload filter =
      new ArchiveUpload(CONFIG, executor, new SharedMemory(1 << 30));

  /// What was stored, by target; containers with an empty body.
  private final Map<String, String> stored = new HashMap<>();

  private final Map<String, Headers> headers = new HashMap<>();
  private final List<String> asked = new ArrayList<>();

  /// By method and target; what is not here succeeds.
  private final Map<String, Integer> statuses = new HashMap<>(Map.of("HEAD /v1/a/c", 204));

  @AfterEach
  void stop() {
    executor.shutdownNow();
  }

  private Response behind(RequestContext request) throws IOException {
    String line = request.method() + " " + request.target();
    asked.add(line);
    int status = statuses.getOrDefault(line, request.method().equals("HEAD") ? 404 : 201);
    if (status / 100 != 2) {
      throw new ApiException(status, new Exception("as the test asks"));
    }
    if (request.method().equals("PUT")) {
      byte[] body = new BlockingBody(request.body()).readAll(10 << 20);
      stored.put(request.target(), new String(body, StandardCharsets.ISO_8859_1));
      headers.put(request.target(), request.headers());
    }
    return Response.empty(status);
  }

  private String upload(String target, byte[] archive, String... more) throws Exception {
    String[] fields = Arrays.copyOf(more, more.length + 2);
    fields[more.length] = "Content-Length";
    fields[more.length + 1] = "" + archive.length;
    RequestContext request = Requests.of("PUT", "/v1/a" + target, Body.of(archive), fields);
    Response response = filter.handle(request, this::behind);
    assertThat(response.status()).isEqualTo(200);
    return Requests.text(response);
  }

  private static String outcome(int created, String text, String status, String... errors) {
    return "Number Files Created: %d\nResponse Body: %s\nResponse Status: %s\nErrors:\n"
            .formatted(created, text, status)
        + String.join("", errors);
  }

  @Test
  void littleIsUnpackedForASenderWhoHasStoredNothing() throws Exception {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      int size = (int) TarReader.MAX_SKIPPED_AT_FIRST + (1 << 20);
      out.write(new Tar().file("a", "a").file("b", "\0".repeat(size)).file("c", "c").end());
    }
    statuses.put("PUT /v1/a/c/b", 403);
    assertThat(upload("/c?extract-archive=tar.gz", packed.toByteArray()))
        .startsWith("Number Files Created: 2");

    statuses.put("PUT /v1/a/c/a", 403);
    ArchiveUpload patient =
        new ArchiveUpload(BulkConfig.defaults(), executor, new SharedMemory(1 << 30));
    RequestContext request =
        Requests.of(
            "PUT",
            "/v1/a/c?extract-archive=tar.gz",
            Body.of(packed.toByteArray()),
            "Content-Length",
            "" + packed.size());
    assertThat(Requests.text(patient.handle(request, this::behind)))
        .startsWith("Number Files Created: 0")
        .contains("too much that is no file");
  }

  @Test
  void filesBecomeObjects() throws Exception {
    byte[] archive =
        new Tar()
            .file("a.txt", "hello")
            .entry('5', "dir/", "", 0)
            .file("./dir/b", "x".repeat(100_000))
            .file("/caf\u00c3\u00a9 ?", "")
            .entry('2', "link", "", 0)
            .end();
    assertThat(upload("/c/some/?extract-archive=tar", archive))
        .isEqualTo(outcome(3, "", "201 Created"));
    assertThat(stored)
        .containsOnly(
            Map.entry("/v1/a/c/some/a.txt", "hello"),
            Map.entry("/v1/a/c/some/dir/b", "x".repeat(100_000)),
            Map.entry("/v1/a/c/some/caf%C3%A9%20%3F", ""));
  }

  @Test
  void intoAnAccountTheFirstFoldersAreContainers() throws Exception {
    byte[] archive =
        new Tar().file("root", "1").file("c/x", "2").file("new/y", "3").file("new/z", "4").end();
    assertThat(upload("?extract-archive=tar", archive)).isEqualTo(outcome(3, "", "201 Created"));
    assertThat(asked)
        .containsExactly(
            "HEAD /v1/a/c",
            "PUT /v1/a/c/x",
            "HEAD /v1/a/new",
            "PUT /v1/a/new",
            "PUT /v1/a/new/y",
            "PUT /v1/a/new/z");
  }

  @Test
  void whoMayOnlyWriteToAContainerNeedNotSeeIt() throws Exception {
    statuses.putAll(Map.of("HEAD /v1/a/inbox", 403, "PUT /v1/a/inbox", 403));
    byte[] archive = new Tar().file("x", "1").file("y", "2").end();
    assertThat(upload("/inbox?extract-archive=tar", archive))
        .isEqualTo(outcome(2, "", "201 Created"));
  }

  @Test
  void attributesOfFilesAndOfTheRequestAreKept() throws Exception {
    byte[] archive =
        new Tar()
            .pax(
                "SCHILY.xattr.user.mime_type", "text/strange", "SCHILY.xattr.user.meta.hue", "blue")
            .file("a", "1")
            .file("b", "2")
            .end();
    upload(
        "/c?extract-archive=tar",
        archive,
        "X-Object-Meta-Hue",
        "red",
        "X-Delete-After",
        "100",
        "X-Object-Storage-Class",
        "COLD",
        "ETag",
        "of the archive",
        "Content-Type",
        "application/x-tar");
    Headers first = headers.get("/v1/a/c/a");
    assertThat(first.get("Content-Type")).isEqualTo("text/strange");
    assertThat(first.get("X-Object-Meta-Hue")).isEqualTo("blue");
    Headers second = headers.get("/v1/a/c/b");
    assertThat(second.names())
        .containsExactlyInAnyOrder(
            "X-Object-Meta-Hue", "X-Delete-After", "X-Object-Storage-Class", "Content-Length");
    assertThat(second.get("X-Object-Meta-Hue")).isEqualTo("red");
  }

  @Test
  void longNamesAreWhole() throws Exception {
    String name = "n".repeat(200);
    byte[] archive =
        new Tar()
            .entry('L', "././@LongLink", name + "\0", 201)
            .file("short", "1")
            .pax("path", name + "2")
            .file("short", "2")
            .pax('g', "comment", "for all")
            .file("last", "3")
            .end();
    upload("/c?extract-archive=tar", archive);
    assertThat(stored).containsOnlyKeys("/v1/a/c/" + name, "/v1/a/c/" + name + "2", "/v1/a/c/last");
  }

  @Test
  void nobodyIsAskedAboutNamesThatNothingCanHave() throws Exception {
    String name = "\u00e9".repeat(1100);
    byte[] archive = new Tar().pax("path", name + "/f").file("short", "1").end();
    assertThat(upload("?extract-archive=tar", archive))
        .contains("Response Status: 400 Bad Request")
        .contains("%E9%E9");
    assertThat(asked).isEmpty();
  }

  @Test
  void whatFailsIsNamed() throws Exception {
    statuses.putAll(Map.of("PUT /v1/a/c/a", 413, "PUT /v1/a/c/b", 503));
    byte[] archive = new Tar().file("a", "x".repeat(3000)).file("ok", "1").file("b", "2").end();
    assertThat(upload("/c?extract-archive=tar", archive))
        .isEqualTo(
            outcome(
                1,
                "",
                "502 Bad Gateway",
                "c/a, 413 Request Entity Too Large\n",
                "c/b, 503 Service Unavailable\n"));
  }

  @Test
  void itEndsAfterTooManyFailures() throws Exception {
    statuses.putAll(Map.of("PUT /v1/a/c/a", 400, "PUT /v1/a/c/b", 400));
    byte[] archive = new Tar().file("a", "1").file("b", "1").file("d", "1").end();
    assertThat(upload("/c?extract-archive=tar", archive))
        .startsWith(outcome(0, "", "400 Bad Request"));
    assertThat(stored).isEmpty();
  }

  @Test
  void whoIsNobodyStoresNothing() throws Exception {
    statuses.putAll(Map.of("HEAD /v1/a/c", 401, "PUT /v1/a/c", 401));
    assertThat(upload("/c?extract-archive=tar", new Tar().file("a", "1").end()))
        .isEqualTo(outcome(0, "", "401 Unauthorized"));
  }

  @Test
  void onlySoManyContainersAreMade() throws Exception {
    byte[] archive =
        new Tar().file("1/a", "").file("2/a", "").file("3/a", "").file("4/a", "").end();
    assertThat(upload("?extract-archive=tar", archive))
        .isEqualTo(outcome(3, "More than 3 containers to create from tar.", "400 Bad Request"));
  }

  @Test
  void sparseFilesAreNotUnpacked() throws Exception {
    byte[] archive = new Tar().entry('S', "holes", "x", 1).file("ok", "1").end();
    assertThat(upload("/c?extract-archive=tar", archive))
        .isEqualTo(outcome(1, "", "400 Bad Request", "c/holes, 501 Not Implemented\n"));
  }

  @Test
  void filesAfterSparseFilesOfManyGigabytesAreStored() throws Exception {
    byte[] archive =
        new Tar()
            .inHeader(257, "ustar  \0")
            // The map of holes continues in two blocks, and the full size is 9 GiB in base 256.
            .inHeader(482, "\1\u0080\0\0\0\0\0\0\2@\0\0\0")
            .entry('S', "gnu", "", 1)
            .block("\0".repeat(504) + "\1")
            .block("")
            .block("x")
            .pax("GNU.sparse.major", "1", "GNU.sparse.realsize", "" + (9L << 30))
            .file("posix", "1\n" + (9L << 30) + "\n0\n")
            .file("ok", "1")
            .end();
    ArchiveUpload patient =
        new ArchiveUpload(BulkConfig.defaults(), executor, new SharedMemory(1 << 30));
    RequestContext request =
        Requests.of(
            "PUT",
            "/v1/a/c?extract-archive=tar",
            Body.of(archive),
            "Content-Length",
            "" + archive.length);
    assertThat(Requests.text(patient.handle(request, this::behind)))
        .isEqualTo(
            outcome(
                1,
                "",
                "400 Bad Request",
                "c/gnu, 501 Not Implemented\n",
                "c/posix, 501 Not Implemented\n"));
  }

  @Test
  void namesThatAreNotUtf8KeepTheirBytesAndStayApart() throws Exception {
    byte[] archive =
        new Tar()
            .pax("path", "caf\u00e8")
            .file("short", "1")
            .pax("path", "caf\u00e9")
            .file("short", "2")
            .file("caf\u00ea", "3")
            .end();
    upload("/c?extract-archive=tar", archive);
    assertThat(stored).containsOnlyKeys("/v1/a/c/caf%E8", "/v1/a/c/caf%E9", "/v1/a/c/caf%EA");
  }

  @Test
  void prefixesAndBinarySizesAreReadAndUnusedFieldsMayHoldAnything() throws Exception {
    byte[] archive =
        new Tar()
            .inHeader(345, "some/folder")
            .file("a", "1")
            .inHeader(124, "\u0080" + "\0".repeat(10) + "\2")
            .file("b", "22")
            .inHeader(100, "no mode, no owner")
            .entry('1', "link", "", 1000)
            .file("c", "3")
            .end();
    assertThat(upload("/c?extract-archive=tar", archive)).isEqualTo(outcome(3, "", "201 Created"));
    assertThat(stored)
        .isEqualTo(Map.of("/v1/a/c/some/folder/a", "1", "/v1/a/c/b", "22", "/v1/a/c/c", "3"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"9", "-1", "\u00ff\u00ff", "\u0080\1", "\u0080\0\0\0\u0080"})
  void aSizeThatIsNoneIsAnInvalidHeader(String size) throws Exception {
    assertThat(upload("/c?extract-archive=tar", new Tar().inHeader(124, size).file("a", "").end()))
        .isEqualTo(outcome(0, "Invalid Tar File: invalid header", "400 Bad Request"));
  }

  @Test
  void packedArchivesAreUnpacked() throws Exception {
    upload("/c?extract-archive=tar.gz", gzip(new Tar().file("a", "1").end()));
    assertThat(stored).containsOnlyKeys("/v1/a/c/a");
  }

  private static byte[] gzip(byte[] bytes) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
      gzip.write(bytes);
    }
    return out.toByteArray();
  }

  @ParameterizedTest
  @CsvSource({
    "tar, '', empty file",
    "tar, this is no archive, truncated header",
    "tar.gz, this is no archive, not a gzip file",
    "tar.gz, '', not a gzip file",
    "tar.bz2, this is no archive, invalid compressed data",
    "tar.bz2, '', empty file",
  })
  void whatIsNoArchiveIsToldSo(String format, String content, String text) throws Exception {
    assertThat(
            upload("/c?extract-archive=" + format, content.getBytes(StandardCharsets.ISO_8859_1)))
        .isEqualTo(outcome(0, "Invalid Tar File: " + text, "400 Bad Request"));
  }

  @Test
  void damageInTheMiddleIsNoSuccess() throws Exception {
    byte[] whole = new Tar().file("a", "1").file("b", "x".repeat(2000)).end();
    String cut = outcome(1, "Invalid Tar File: unexpected end of data", "400 Bad Request");
    assertThat(upload("/c?extract-archive=tar", Arrays.copyOf(whole, 2000))).contains(cut);
    assertThat(upload("/c?extract-archive=tar", Arrays.copyOf(whole, 1100))).contains(cut);
    whole[1030] ^= 1;
    assertThat(upload("/c?extract-archive=tar", whole))
        .isEqualTo(outcome(1, "Invalid Tar File: invalid header", "400 Bad Request"));
    assertThat(upload("/c?extract-archive=tar", new Tar().entry('5', "d", "", 0).end()))
        .isEqualTo(outcome(0, "Invalid Tar File: No Valid Files", "400 Bad Request"));
  }

  @Test
  void noHeaderIsLargerThanItsLimit() throws Exception {
    byte[] archive = new Tar().entry('x', "pax", "", TarReader.MAX_EXTENDED + 1).end();
    assertThat(upload("/c?extract-archive=tar", archive)).contains("a header is too long");
  }

  @Test
  void anUnknownFormatIs400() {
    assertThatThrownBy(() -> upload("/c?extract-archive=zip", new byte[1]))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.status()).isEqualTo(400));
  }

  /// Whatever the damage: an answer, and no file that is longer than its archive.
  @Test
  @Tag("slow")
  void damagedArchivesAreAnswered() throws Exception {
    Random random = new Random(20_261_218);
    byte[] tar =
        new Tar()
            .pax("path", "long/name", "SCHILY.xattr.user.meta.a", "b")
            .file("a", "1")
            .entry('L', "x", "name\0", 5)
            .file("b", "x".repeat(700))
            .entry('S', "holes", "", 0)
            .cut();
    byte[] bz2 = Base64.getDecoder().decode(Bzip2InputStreamTest.HELLO);
    for (int round = 0; round < 1500; round++) {
      int kind = random.nextInt(8);
      byte[] archive = kind == 0 ? bz2.clone() : kind == 1 ? gzip(tar) : tar.clone();
      for (int i = random.nextInt(4); i >= 0; i--) {
        archive[random.nextInt(archive.length)] = (byte) random.nextInt(256);
      }
      byte[] cut = Arrays.copyOf(archive, random.nextInt(archive.length + 1));
      String format = kind == 0 ? "tar.bz2" : kind == 1 ? "tar.gz" : "tar";
      assertThat(upload("/c?extract-archive=" + format, random.nextBoolean() ? cut : archive))
          .startsWith("Number Files Created: ");
    }
    assertThat(stored.keySet()).allSatisfy(name -> assertThat(name).startsWith("/v1/a/c"));
  }
}
