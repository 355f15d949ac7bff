package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Domain remap takes from the S3 API only the hosts that name an account.
class RemappedHostsIT {
  private static String get(ProxyFixture proxy, String host, String target) throws Exception {
    return proxy.raw(
        "GET %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n".formatted(target, host), false);
  }

  @Test
  void anonymousRequestsReachTheS3ApiAtAllOtherHosts() throws Exception {
    try (ProxyFixture proxy =
        new ProxyFixture("[domain_remap]\nstorage_domain = ['example.net']")) {
      S3Asker owner = new S3Asker(proxy, proxy.port(), "test:tester", "testing");
      owner.ask("PUT", "/pub", "", "x-amz-acl", "public-read");
      owner.ask("PUT", "/pub/e", "hello", "x-amz-acl", "public-read");
      owner.ask("PUT", "/pub/pub/e", "nested", "x-amz-acl", "public-read");

      for (String host : new String[] {"127.0.0.1:8080", "example.net", "s3.example.net"}) {
        assertThat(get(proxy, host, "/pub/e")).contains("x-amz-request-id").endsWith("hello");
        assertThat(get(proxy, host, "/?Action=GetCallerIdentity")).contains("<ErrorResponse");
      }
      assertThat(get(proxy, "AUTH-test.example.net", "/pub/e"))
          .doesNotContain("x-amz-request-id")
          .endsWith("hello");
      assertThat(get(proxy, "pub.AUTH-test.Example.NET:80", "/pub/e")).endsWith("nested");
      assertThat(get(proxy, "a.b.c.example.net", "/pub/e")).contains("Bad domain");
    }
  }
}
