package org.martlet.e2e;

import java.net.URI;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/// An account of a cluster, with its owner and a guest, who has no rights of its own.
///
/// @param url of the proxy
/// @param account without `AUTH_`
/// @param encrypts whether the cluster encrypts all objects
public record Tenant(String url, String account, boolean encrypts) {
  /// Of both users.
  public static final String KEY = "testing";

  public Tenant(String url, String account) {
    this(url, account, false);
  }

  public String owner() {
    return account + ":tester";
  }

  public String guest() {
    return account + ":guest";
  }

  /// The account's path in the Swift API.
  public String path() {
    return "/v1/AUTH_" + account;
  }

  /// Logs the owner in.
  public SwiftClient client() {
    return SwiftClient.login(url, owner(), KEY);
  }

  /// Amazon's SDK for the owner; the caller closes it.
  public S3Client s3() {
    return s3(owner(), KEY);
  }

  public S3Client s3(String accessKey, String secretKey) {
    return s3Builder(accessKey, secretKey).build();
  }

  /// For tests that configure the SDK further.
  public S3ClientBuilder s3Builder(String accessKey, String secretKey) {
    return S3Client.builder()
        .endpointOverride(URI.create(url))
        .region(Region.US_EAST_1)
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKey, secretKey)))
        .forcePathStyle(true);
  }
}
