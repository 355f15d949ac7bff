package org.martlet.proxyserver.s3.encryption;

import java.util.Base64;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.container.BucketEncryption;
import org.martlet.storageservice.seal.CustomerKey;

/// The three headers that bring a key of SSE-C.
///
/// - Errors: an [S3Exception]. None quotes a value: a client may have put its key into any of them.
public enum CustomerKeyHeaders {
  /// For the object that a request names.
  OBJECT("x-amz-server-side-encryption-customer-"),
  /// For the source of a copy.
  COPY_SOURCE("x-amz-copy-source-server-side-encryption-customer-");

  private static final String MUST =
      "Requests specifying Server Side Encryption with Customer provided keys must ";

  private final String algorithmHeader;
  private final String keyHeader;
  private final String md5Header;

  CustomerKeyHeaders(String prefix) {
    this.algorithmHeader = prefix + "algorithm";
    this.keyHeader = prefix + "key";
    this.md5Header = prefix + "key-MD5";
  }

  /// The key, if the request has any of the headers.
  ///
  /// @param isSecure whether the client speaks TLS, to this server or to a trusted proxy
  public Optional<CustomerKey> in(Headers headers, BooleanSupplier isSecure) {
    String algorithm = headers.getOr(algorithmHeader, "");
    String secret = headers.getOr(keyHeader, "");
    String md5 = headers.getOr(md5Header, "");
    if (algorithm.isEmpty() && secret.isEmpty() && md5.isEmpty()) {
      return Optional.empty();
    }
    if (!isSecure.getAsBoolean()) {
      throw invalid(
          keyHeader,
          MUST
              + "be made over a secure connection. Use HTTPS. If a proxy in front ends TLS, the"
              + " operator must list it in trusted_proxies.");
    }
    if (algorithm.isEmpty()) {
      throw invalid(algorithmHeader, MUST + "provide a valid encryption algorithm.");
    }
    if (secret.isEmpty()) {
      throw invalid(keyHeader, MUST + "provide an appropriate secret key.");
    }
    if (md5.isEmpty()) {
      throw invalid(md5Header, MUST + "provide the client calculated MD5 of the secret key.");
    }
    if (!algorithm.equals(BucketEncryption.AES256)) {
      throw new S3Exception(ErrorCode.INVALID_ENCRYPTION_ALGORITHM)
          .with("ArgumentName", algorithmHeader);
    }
    CustomerKey key = decode(secret);
    if (!key.md5().equals(md5)) {
      throw invalid(
          md5Header,
          "The calculated MD5 hash of the key did not match the hash that was provided.");
    }
    return Optional.of(key);
  }

  private CustomerKey decode(String secret) {
    try {
      return new CustomerKey(Base64.getDecoder().decode(secret));
    } catch (IllegalArgumentException e) {
      throw invalid(
          keyHeader,
          "The secret key was invalid for the specified algorithm. Send 32 bytes in Base64.");
    }
  }

  private static S3Exception invalid(String header, String text) {
    return S3Errors.invalidArgument(header, "", text);
  }

  /// Confirms in a response which key was used.
  void show(CustomerKey key, Headers answer) {
    answer.set(algorithmHeader, BucketEncryption.AES256).set(md5Header, key.md5());
  }
}
