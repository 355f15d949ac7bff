package org.martlet.launcher.training;

import com.google.common.base.Stopwatch;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.Md5;
import org.martlet.remote.s3.S3Signer;

/// Sends S3 requests as the tests of an application do: each makes a bucket, configures it, works
/// with objects of several sizes, and removes it all.
///
/// It ends after a number of tests, or when its time is up: a slow machine learns less, but the
/// installation does not take longer.
///
/// - Errors: [IllegalStateException] if a request is refused.
/// - Threads: one.
final class SuiteLoad {
  private static final int TESTS = 40;
  private static final Duration TIME = Duration.ofSeconds(15);
  private static final List<Integer> SIZES = List.of(0, 100, 4096, 4096, 20_000, 300_000);
  private static final int LARGE = 6 << 20;
  private static final int TESTS_PER_LARGE = 4;
  private static final Timeouts PATIENCE =
      new Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(60), Duration.ofSeconds(60));

  private static final String TAGS =
      "<Tagging><TagSet><Tag><Key>stage</Key><Value>test</Value></Tag></TagSet></Tagging>";
  private static final String RULES =
      """
      <LifecycleConfiguration><Rule><ID>scratch</ID><Filter><Prefix>scratch/</Prefix></Filter>
      <Status>Enabled</Status><Expiration><Days>1</Days></Expiration></Rule>
      </LifecycleConfiguration>""";
  private static final String VERSIONING =
      "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";
  private static final Pattern UPLOAD = Pattern.compile("<UploadId>([^<]*)<");
  private static final Pattern VERSION =
      Pattern.compile("<Key>[^<]*</Key><VersionId>[^<]*</VersionId>");

  private final HttpClient client;
  private final Endpoint proxy;
  private final S3Signer signer;

  private record Answer(Headers headers, String text) {}

  /// A busy machine may answer 503. The rest of that test would then find nothing.
  private static final class Busy extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  SuiteLoad(HttpClient client, Endpoint proxy, String accessKey, String secret) {
    this.client = client;
    this.proxy = proxy;
    this.signer = new S3Signer(accessKey, secret, InstantSource.system());
  }

  void awaitServer(BooleanSupplier isAlive) throws InterruptedException {
    Stopwatch waiting = Stopwatch.createStarted();
    while (isAlive.getAsBoolean() && waiting.elapsed().toMinutes() < 10) {
      try {
        send("GET", "/");
        return;
      } catch (CompletionException | Busy notYet) {
        Thread.sleep(Duration.ofMillis(100));
      }
    }
    throw new IllegalStateException("the server does not start");
  }

  void run() {
    Stopwatch time = Stopwatch.createStarted();
    for (int number = 0; number < TESTS && time.elapsed().compareTo(TIME) < 0; number++) {
      try {
        test("test-" + number, number);
      } catch (Busy next) {
        // Its bucket goes with the scratch directory.
      }
    }
  }

  private void test(String name, int number) {
    String bucket = "/" + name;
    send("HEAD", bucket);
    send("PUT", bucket);
    send("GET", bucket + "?location");
    send("PUT", bucket + "?tagging", TAGS);
    send("PUT", bucket + "?policy", policy(name));
    send("PUT", bucket + "?lifecycle", RULES);
    if (number % 2 == 1) {
      send("PUT", bucket + "?versioning", VERSIONING);
    }
    SIZES.forEach(size -> writeAndRead(bucket + "/sizes/" + size, size));
    if (number % TESTS_PER_LARGE == 0) {
      writeAndRead(bucket + "/large", LARGE);
    }
    String source = bucket + "/sizes/" + SIZES.getLast();
    send("GET", source, Headers.of("Range", "bytes=10-1000"), new byte[0]);
    send("PUT", bucket + "/copy", Headers.of("x-amz-copy-source", source), new byte[0]);
    upload(bucket + "/parts");
    send("GET", bucket + "/missing");
    send("GET", bucket + "?list-type=2");
    send("GET", bucket + "?list-type=2&delimiter=%2F&encoding-type=url");
    send("GET", "/");
    send("DELETE", bucket + "/copy");
    remove(bucket);
  }

  private static String policy(String bucket) {
    return """
      {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": {"AWS": ["*"]},
      "Action": ["s3:GetObject"], "Resource": ["arn:aws:s3:::%s/public/*"]}]}"""
        .formatted(bucket);
  }

  private static String completion(String etag) {
    return """
      <CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>%s</ETag></Part>
      </CompleteMultipartUpload>"""
        .formatted(etag);
  }

  private void writeAndRead(String object, int size) {
    Headers headers = Headers.of("Content-Type", "text/plain", "x-amz-meta-origin", "training");
    send("PUT", object, headers, new byte[size]);
    send("HEAD", object);
    send("GET", object);
  }

  private void upload(String object) {
    String id =
        UPLOAD
            .matcher(send("POST", object + "?uploads").text())
            .results()
            .toList()
            .getFirst()
            .group(1);
    String upload = object + "?uploadId=" + id;
    Answer part = send("PUT", upload + "&partNumber=1", new Headers(), new byte[SIZES.getLast()]);
    send("POST", upload, completion(part.headers().getOr("ETag", "")));
    send("GET", object);
  }

  private void remove(String bucket) {
    String versions =
        VERSION
            .matcher(send("GET", bucket + "?versions").text())
            .results()
            .map(MatchResult::group)
            .collect(
                Collectors.joining("</Object><Object>", "<Delete><Object>", "</Object></Delete>"));
    send("POST", bucket + "?delete", versions);
    send("DELETE", bucket);
  }

  private Answer send(String method, String target) {
    return send(method, target, "");
  }

  private Answer send(String method, String target, String document) {
    return send(method, target, new Headers(), document.getBytes(StandardCharsets.UTF_8));
  }

  private Answer send(String method, String target, Headers headers, byte[] body) {
    if (body.length > 0) {
      headers.set(
          "Content-MD5",
          Base64.getEncoder().encodeToString(HexFormat.of().parseHex(Md5.hex(body))));
    }
    URI url = URI.create("http://" + proxy + target);
    Headers signed = signer.sign(method, url, S3Signer.DEFAULT_REGION, headers, Optional.of(body));
    Request request = new Request(method, target, signed, Body.of(body));
    Response response = client.send(proxy, request, PATIENCE).response().join();
    byte[] content = Bodies.readAll(response.body(), LARGE).join();
    Answer answer = new Answer(response.headers(), new String(content, StandardCharsets.UTF_8));
    int status = response.status();
    if (status >= 500) {
      throw new Busy();
    }
    // A bucket is not empty if the deletion of one of its objects has met a busy server.
    if (status >= 400 && status != 404 && status != 409) {
      throw new IllegalStateException(
          "%s %s was answered %d: %s".formatted(method, target, status, answer.text()));
    }
    return answer;
  }
}
