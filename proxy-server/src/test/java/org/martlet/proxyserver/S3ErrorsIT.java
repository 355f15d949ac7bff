package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The codes of the S3 API's errors, and the elements that programs read in them.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class S3ErrorsIT {

  private ProxyFixture proxy;
  private S3Asker tester;

  @BeforeAll
  void start() throws Exception {
    proxy = ProxyFixture.withS3Port("");
    tester = new S3Asker(proxy, proxy.s3Port(), "test:tester", "testing");
    expect(200, tester.ask("PUT", "/photos", "", "x-amz-acl", "public-read-write"));
    expect(200, tester.ask("PUT", "/photos/a", "hello"));
  }

  @AfterAll
  void stop() {
    proxy.close();
  }

  /// @param elements names and values by turns
  private static void expect(int status, HttpResponse<String> answer, String... elements) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    for (int i = 0; i < elements.length; i += 2) {
      assertThat(answer.body())
          .contains("<%1$s>%2$s</%1$s>".formatted(elements[i], elements[i + 1]));
    }
  }

  private HttpResponse<String> anonymous(
      String method, String target, String body, String... headers) throws Exception {
    return proxy.askAt(proxy.s3Port(), method, target, body, headers);
  }

  private String raw(String head, String body) throws Exception {
    return proxy.rawAt(
        proxy.s3Port(), head + "\r\nHost: h\r\nConnection: close\r\n\r\n" + body, false);
  }

  @Test
  void aWrongMd5IsShownBesideTheRightOne() throws Exception {
    expect(
        400,
        anonymous("PUT", "/photos/b", "hello", "Content-MD5", "A".repeat(22) + "=="),
        "ExpectedDigest",
        "0".repeat(32),
        "CalculatedDigest",
        "XUFAKrxLKna5cZ2REBfFkg==");
    expect(400, anonymous("PUT", "/photos/b", "hello", "Content-MD5", "x"), "Content-MD5", "x");
  }

  @Test
  void aWriteThatLosesAgainstTheDeletionOfItsBucketIsTakenBack() throws Exception {
    expect(200, tester.ask("PUT", "/raced", ""));
    CompletableFuture<Void> arrived = new CompletableFuture<>();
    CompletableFuture<Void> deleted = new CompletableFuture<>();
    for (FakeStorage server : proxy.storage) {
      server.delay =
          path -> {
            if (!path.endsWith("/raced/o")) {
              return CompletableFuture.completedFuture(null);
            }
            arrived.complete(null);
            return deleted;
          };
    }
    FutureTask<HttpResponse<String>> put =
        new FutureTask<>(() -> tester.ask("PUT", "/raced/o", "late"));
    Thread.ofVirtual().start(put);
    arrived.get();
    expect(204, tester.ask("DELETE", "/raced", ""));
    deleted.complete(null);

    expect(404, put.get(), "Code", "NoSuchBucket");
    expect(200, tester.ask("PUT", "/raced", ""));
    expect(404, tester.ask("GET", "/raced/o", ""), "Code", "NoSuchKey");
  }

  @Test
  void errorsRepeatWhatTheRequestNamed() throws Exception {
    expect(404, tester.ask("DELETE", "/photos/a?uploadId=none", ""), "UploadId", "none");
    expect(404, tester.ask("GET", "/photos?replication", ""), "BucketName", "photos");
    expect(405, tester.ask("POST", "/", ""), "Method", "POST", "ResourceType", "SERVICE");
    expect(400, anonymous("GET", "/photos/%ff", ""), "URI", "/photos/%ff");
    expect(
        416,
        tester.ask("GET", "/photos/a?partNumber=2", ""),
        "PartNumberRequested",
        "2",
        "ActualPartCount",
        "1");
    expect(
        400,
        tester.ask("PUT", "/photos/b", "", "x-amz-storage-class", "COLD"),
        "StorageClassRequested",
        "COLD");
    expect(
        403,
        anonymous(
            "OPTIONS",
            "/photos/a",
            "",
            "Origin",
            "https://a.example",
            "Access-Control-Request-Method",
            "PUT"),
        "Method",
        "PUT",
        "ResourceType",
        "OBJECT");
  }

  @ParameterizedTest
  @CsvSource({"x-amz-metadata-directive, MOVE", "x-amz-acl, open", "x-amz-content-sha256, none"})
  void anInvalidArgumentIsNamed(String name, String value) throws Exception {
    expect(
        400,
        tester.ask("PUT", "/photos/b", "", "x-amz-copy-source", "/photos/a", name, value),
        "ArgumentName",
        name,
        "ArgumentValue",
        value);
  }

  @Test
  void anUploadTellsItsLength() throws Exception {
    assertThat(raw("PUT /photos/a HTTP/1.1", "")).startsWith("HTTP/1.1 411");
    assertThat(raw("PUT /photos/a?partNumber=1&uploadId=1 HTTP/1.1", ""))
        .startsWith("HTTP/1.1 411");
    assertThat(tester.ask("GET", "/photos/a", "").body()).isEqualTo("hello");
    assertThat(raw("PUT /photos/empty HTTP/1.1\r\nContent-Length: 0", ""))
        .startsWith("HTTP/1.1 200");
    assertThat(raw("PUT /photos/b HTTP/1.1\r\nContent-Length: 6000000000", ""))
        .contains("<ProposedSize>6000000000</ProposedSize><MaxSizeAllowed>");
  }

  @Test
  void onlyABodyInFramesLosesAwsChunkedFromItsEncoding() throws Exception {
    String encoding = "aws-chunked, gzip, br";
    assertThat(storedEncoding("abc", "Content-Encoding", encoding)).isEqualTo(encoding);
    String frames = "3\r\nabc\r\n0\r\n\r\n";
    String length = "x-amz-decoded-content-length";
    assertThat(storedEncoding(frames, "Content-Encoding", encoding, length, "3"))
        .isEqualTo("gzip, br");
    assertThat(storedEncoding(frames, "Content-Encoding", "aws-chunked", length, "3")).isNull();
  }

  private String storedEncoding(String body, String... headers) throws Exception {
    expect(200, anonymous("PUT", "/photos/encoded", body, headers));
    return tester
        .ask("HEAD", "/photos/encoded", "")
        .headers()
        .firstValue("Content-Encoding")
        .orElse(null);
  }

  @Test
  void anUnknownStatusOfVersioningIsMalformed() throws Exception {
    String document = "<VersioningConfiguration><Status>enabled</Status></VersioningConfiguration>";
    expect(400, tester.ask("PUT", "/photos?versioning", document), "Code", "MalformedXML");
  }
}
