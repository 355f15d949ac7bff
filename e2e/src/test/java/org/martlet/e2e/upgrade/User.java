package org.martlet.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.Machine;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;

/// A user of `tenants.toml` at one proxy, with a client for each API. Neither client retries.
record User(S3Client s3, SwiftClient swift) implements AutoCloseable {
  static final String ANN = "photos:ann";
  static final String BOB = "photos:bob";
  static final String EVE = "books:eve";

  static S3Client s3(Machine proxy, String accessKey) {
    return new Tenant(proxy.url(), "")
        .s3Builder(accessKey, "secret of " + accessKey)
        .overrideConfiguration(sdk -> sdk.retryStrategy(AwsRetryStrategy.doNotRetry()))
        .build();
  }

  static HttpResponse<byte[]> must(int status, HttpResponse<byte[]> response) {
    assertThat(response.statusCode()).as("%s", response.request()).isEqualTo(status);
    return response;
  }

  @Override
  public void close() {
    s3.close();
  }
}
