package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
/// In a cluster without storage classes, requests succeed that did so in release 9d5ba981.
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class WithoutClassesIT {
  private static ProxyFixture proxy;
  private static S3Asker s3;

  @BeforeAll
  static void start() throws Exception {
    proxy = ProxyFixture.withS3Port("");
    s3 = new S3Asker(proxy, proxy.s3Port(), "test:tester", "testing");
    s3.ask("PUT", "/photos", "");
  }

  @AfterAll
  static void stop() {
    proxy.close();
  }

  private static int swift(String method, String path, String header, String value)
      throws Exception {
    String token = proxy.token("test:tester", "testing");
    return proxy
        .ask(method, "/v1/AUTH_test" + path, "", "X-Auth-Token", token, header, value)
        .statusCode();
  }

  @Test
  void swiftIgnoresAnyClassAndThePolicyInAPost() throws Exception {
    assertThat(swift("PUT", "/photos/o", "X-Object-Storage-Class", "tape")).isEqualTo(201);
    assertThat(swift("POST", "/photos", "X-Storage-Policy", "tape")).isEqualTo(204);
  }

  @Test
  void s3TakesAmazonsClasses() throws Exception {
    assertThat(s3.ask("PUT", "/photos/k", "", "x-amz-storage-class", "GLACIER").statusCode())
        .isEqualTo(200);
  }

  @Test
  void createBucketRefusesAPolicyInSwiftsHeaderThatItCannotGive() throws Exception {
    for (String bucket : List.of("/photos", "/another")) {
      var refusal = s3.ask("PUT", bucket, "", "X-Storage-Policy", "tape");
      assertThat(refusal.statusCode()).isEqualTo(400);
      assertThat(refusal.body()).contains("InvalidArgument", "X-Storage-Policy");
    }
    assertThat(s3.ask("HEAD", "/another", "").statusCode()).isEqualTo(404);
    assertThat(s3.ask("PUT", "/another", "", "X-Storage-Policy", "gold").statusCode())
        .isEqualTo(200);
  }
}
