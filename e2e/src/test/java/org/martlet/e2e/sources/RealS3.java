package org.martlet.e2e.sources;

import java.io.IOException;
import java.nio.file.Path;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.Tenant;
import org.martlet.remote.RemoteAccess;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/// A store with the S3 API, and a key that may do everything.
public abstract class RealS3 extends RealStore {
  /// Both have the form that Garage demands.
  public static final String ACCESS_KEY = "GK0123456789abcdef01234567";

  public static final String SECRET = "0123456789abcdef".repeat(4);

  final String region;

  RealS3(Path work, String region) throws IOException {
    super(work);
    this.region = region;
  }

  @Override
  public RemoteAccess access() {
    return RemoteAccess.s3(url(), ACCESS_KEY, SECRET);
  }

  /// A new client, which sends checksums only on request.
  public S3Client s3() {
    return new Tenant(url(), "")
        .s3Builder(ACCESS_KEY, SECRET)
        .region(Region.of(region))
        .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .build();
  }

  void awaitBuckets() {
    try (S3Client s3 = s3()) {
      Waiting.await(
          "the list of buckets",
          () -> {
            try {
              return s3.listBuckets() != null;
            } catch (SdkException starting) {
              return false;
            }
          });
    }
  }
}
