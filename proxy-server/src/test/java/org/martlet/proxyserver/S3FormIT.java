package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Uploads by forms in web pages, through the S3 API at the port of both.
class S3FormIT {
  private static final String CONDITIONS =
      "{\"bucket\":\"pics\"},[\"starts-with\",\"$key\",\"up/\"],[\"content-length-range\",2,9]";

  private ProxyFixture proxy;
  private S3Asker tester;

  @BeforeEach
  void start() throws Exception {
    proxy = new ProxyFixture("");
    tester = new S3Asker(proxy, proxy.port(), "test:tester", "testing");
    assertThat(tester.ask("PUT", "/pics", "").statusCode()).isEqualTo(200);
  }

  @AfterEach
  void stop() {
    proxy.close();
  }

  /// @param fields names and values by turns
  static String form(String file, String... fields) {
    StringBuilder form = new StringBuilder();
    for (int i = 0; i < fields.length; i += 2) {
      form.append("--XX\r\nContent-Disposition: form-data; name=\"").append(fields[i]);
      form.append("\"\r\n\r\n").append(fields[i + 1]).append("\r\n");
    }
    return form
        + "--XX\r\nContent-Disposition: form-data; name=\"file\"; filename=\"ü.png\"\r\n"
        + "Content-Type: image/png\r\n\r\n"
        + file
        + "\r\n--XX\r\nContent-Disposition: form-data; name=\"submit\"\r\n\r\nUpload\r\n--XX--\r\n";
  }

  /// With a policy of one more condition for each further field, signed with version 2.
  static String signed(String key, String file, String... more) throws Exception {
    StringBuilder conditions = new StringBuilder(CONDITIONS);
    List<String> fields = new ArrayList<>(List.of("key", key));
    for (int i = 0; i < more.length; i += 2) {
      conditions.append(",[\"starts-with\",\"$").append(more[i]).append("\",\"\"]");
      fields.addAll(List.of(more[i], more[i + 1]));
    }
    String policy = "{\"expiration\":\"2099-01-01T00:00:00Z\",\"conditions\":[" + conditions + "]}";
    String text = Base64.getEncoder().encodeToString(policy.getBytes(StandardCharsets.UTF_8));
    Mac mac = Mac.getInstance("HmacSHA1");
    mac.init(new SecretKeySpec("testing".getBytes(StandardCharsets.UTF_8), "HmacSHA1"));
    byte[] signature = mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    fields.addAll(List.of("AWSAccessKeyId", "test:tester", "policy", text));
    fields.addAll(List.of("signature", Base64.getEncoder().encodeToString(signature)));
    return form(file, fields.toArray(String[]::new));
  }

  private HttpResponse<String> send(String form) throws Exception {
    return proxy.ask("POST", "/pics", form, "Content-Type", "multipart/form-data; boundary=XX");
  }

  @Test
  void aSignedFormStoresItsFile() throws Exception {
    HttpResponse<String> plain =
        send(signed("up/${filename}", "hello", "x-amz-meta-colour", "blue", "acl", "private"));
    assertThat(plain.statusCode()).as(plain.body()).isEqualTo(204);
    assertThat(plain.headers().firstValue("Location").orElseThrow())
        .endsWith("/pics/up/%C3%BC.png");
    HttpResponse<String> read = tester.ask("GET", "/pics/up/%C3%BC.png", "");
    assertThat(read.body()).isEqualTo("hello");
    assertThat(read.headers().firstValue("x-amz-meta-colour")).contains("blue");
    assertThat(read.headers().firstValue("Content-Type")).contains("binary/octet-stream");

    HttpResponse<String> told = send(signed("up/b", "hello", "success_action_status", "201"));
    assertThat(told.statusCode()).isEqualTo(201);
    assertThat(told.body()).contains("<PostResponse", "<Key>up/b</Key>", "<Bucket>pics</Bucket>");
    String url = "https://www.example.com/done?a=b#c";
    HttpResponse<String> sent = send(signed("up/b", "hello", "success_action_redirect", url));
    assertThat(sent.statusCode()).isEqualTo(303);
    assertThat(sent.headers().firstValue("Location").orElseThrow())
        .startsWith("https://www.example.com/done?a=b&bucket=pics&key=up%2Fb&etag=%225d41")
        .endsWith("#c");
  }

  @ParameterizedTest
  @CsvSource({
    "up/a, 1, x-ignore-a, b, 400, EntityTooSmall",
    "up/a, 0123456789, x-ignore-a, b, 400, EntityTooLarge",
    "down/a, hello, x-ignore-a, b, 403, AccessDenied",
    "up/a, hello, success_action_redirect, javascript:alert(1), 400, InvalidArgument",
    "up/a, hello, x-amz-copy-source, /pics/secret, 501, NotImplemented",
    "up/a, hello, x-amz-server-side-encryption, AES256, 501, NotImplemented",
    "up/a, hello, acl, open, 400, InvalidArgument",
    "up/a, hello, tagging, <Tag/>, 400, MalformedXML",
  })
  void whatIsNotAllowedStoresNothing(
      String key, String file, String field, String value, int status, String code)
      throws Exception {
    HttpResponse<String> answer = send(signed(key, file, field, value));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    assertThat(answer.body()).contains("<Code>" + code + "</Code>");
    assertThat(proxy.everythingStored()).noneMatch(path -> path.endsWith("/a"));
  }

  @Test
  void aPolicySeesHowAFormWasSigned() throws Exception {
    String denial =
        """
        {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject",
          "Resource": "arn:aws:s3:::pics/*",
          "Condition": {"StringNotEquals": {"s3:signatureversion": "AWS4-HMAC-SHA256"}}}}""";
    assertThat(tester.ask("PUT", "/pics?policy", denial).statusCode()).isEqualTo(204);
    assertThat(send(signed("up/a", "hello")).statusCode()).isEqualTo(403);

    String anything =
        Stream.of("algorithm", "credential", "date")
            .map(name -> ",[\"starts-with\",\"$x-amz-" + name + "\",\"\"]")
            .collect(Collectors.joining());
    String policy =
        "{\"expiration\":\"2099-01-01T00:00:00Z\",\"conditions\":[" + CONDITIONS + anything + "]}";
    String text = Base64.getEncoder().encodeToString(policy.getBytes(StandardCharsets.UTF_8));
    byte[] key = "AWS4testing".getBytes(StandardCharsets.UTF_8);
    for (String step : List.of("20261122", "us-east-1", "s3", "aws4_request", text)) {
      key = Hashing.hmacSha256(key).hashString(step, StandardCharsets.UTF_8).asBytes();
    }
    HttpResponse<String> stored =
        send(
            form(
                "hello",
                "key",
                "up/a",
                "policy",
                text,
                "x-amz-algorithm",
                "AWS4-HMAC-SHA256",
                "x-amz-credential",
                "test:tester/20261122/us-east-1/s3/aws4_request",
                "x-amz-date",
                "20261122T000000Z",
                "x-amz-signature",
                HexFormat.of().formatHex(key)));
    assertThat(stored.statusCode()).as(stored.body()).isEqualTo(204);
  }

  @Test
  void aFileOfTheWrongSizeIsToldThePolicysLimit() throws Exception {
    assertThat(send(signed("up/a", "0123456789", "x-ignore-a", "b")).body())
        .contains("content-length-range", "<ProposedSize>10<", "<MaxSizeAllowed>9<");
  }

  @Test
  void encryptedDisksEncryptFormsToo() throws Exception {
    proxy.close();
    proxy = new ProxyFixture("[s3]\nencrypted_disks = true");
    tester = new S3Asker(proxy, proxy.port(), "test:tester", "testing");
    tester.ask("PUT", "/pics", "");
    String field = "x-amz-server-side-encryption";
    HttpResponse<String> stored = send(signed("up/a", "hello", field, "AES256"));
    assertThat(stored.statusCode()).as(stored.body()).isEqualTo(204);
    assertThat(stored.headers().firstValue(field)).contains("AES256");
  }

  @Test
  void anAnonymousFormNeedsABucketThatEverybodyWritesTo() throws Exception {
    assertThat(send(form("hello", "key", "a")).statusCode()).isEqualTo(403);
    tester.ask("PUT", "/pics?acl", "", "x-amz-acl", "public-read");
    assertThat(send(form("hello", "key", "a")).statusCode()).isEqualTo(403);
    tester.ask("PUT", "/pics?acl", "", "x-amz-acl", "public-read-write");
    assertThat(send(form("hello", "key", "a")).statusCode()).isEqualTo(204);
    String elsewhere = form("hello", "key", "b", "redirect", "https://www.example.com/");
    assertThat(send(elsewhere).statusCode()).isEqualTo(403);
    assertThat(send(form("hello")).body()).contains("named 'key'");
    assertThat(tester.ask("GET", "/pics/a", "").body()).isEqualTo("hello");
  }

  /// Whatever is damaged: nothing breaks, and nobody gets a server's error.
  @Test
  void damagedFormsAreRefused() throws Exception {
    SplittableRandom random = new SplittableRandom(7);
    String good = signed("up/a", "hello", "x-amz-meta-a", "b");
    for (int i = 0; i < 150; i++) {
      StringBuilder bad = new StringBuilder(good);
      for (int change = random.nextInt(3); change >= 0; change--) {
        int at = random.nextInt(bad.length());
        switch (random.nextInt(3)) {
          case 0 -> bad.setLength(at + 1);
          case 1 -> bad.setCharAt(at, (char) random.nextInt(128));
          default -> bad.delete(at, Math.min(bad.length(), at + random.nextInt(30)));
        }
        if (bad.isEmpty()) {
          bad.append('-');
        }
      }
      HttpResponse<String> answer = send(bad.toString());
      assertThat(answer.statusCode()).as("%s%n%s", bad, answer.body()).isBetween(200, 501);
      assertThat(answer.statusCode()).isNotEqualTo(500);
    }
  }
}
