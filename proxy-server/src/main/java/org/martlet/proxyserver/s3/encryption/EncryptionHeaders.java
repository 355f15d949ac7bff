package org.martlet.proxyserver.s3.encryption;

import static org.martlet.storageservice.container.BucketEncryption.AES256;
import static org.martlet.storageservice.container.BucketEncryption.AWS_KMS;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Json;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.seal.CustomerKey;
import org.martlet.storageservice.seal.Encryption;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Reads which encryption a request asks for, and shows in a response which one an object has.
///
/// - Errors: an [S3Exception].
public final class EncryptionHeaders {

  static final String ALGORITHM = "x-amz-server-side-encryption";
  private static final String KEY_ID = ALGORITHM + "-aws-kms-key-id";
  private static final String CONTEXT = ALGORITHM + "-context";
  private static final String BUCKET_KEY = ALGORITHM + "-bucket-key-enabled";

  /// Characters of Base64. The context is stored with each object and part.
  private static final int MAX_CONTEXT = 2048;

  private EncryptionHeaders() {}

  /// @param key of the same request
  /// @param bucketKey the bucket's `BucketKeyEnabled`, for a request that does not say it
  static Encryption parse(Headers headers, Optional<CustomerKey> key, boolean bucketKey) {
    String algorithm = headers.get(ALGORITHM);
    if (algorithm != null) {
      checkAlgorithm(algorithm, key);
    }
    boolean hasBucketKey =
        value(headers, BUCKET_KEY).map(EncryptionHeaders::flag).orElse(bucketKey);
    if (AWS_KMS.equals(algorithm)) {
      Optional<String> context = value(headers, CONTEXT);
      context.ifPresent(EncryptionHeaders::checkContext);
      return new Encryption.Kms(value(headers, KEY_ID), context, hasBucketKey);
    }
    for (String name : List.of(KEY_ID, CONTEXT)) {
      if (value(headers, name).isPresent()) {
        throw S3Errors.invalidArgument(
            name,
            headers.getOr(name, ""),
            name + " requires the header " + ALGORITHM + ": " + AWS_KMS);
      }
    }
    if (key.isPresent()) {
      return Encryption.customer(key.get());
    }
    return algorithm == null ? Encryption.BY_DEFAULT : Encryption.SERVER_KEY;
  }

  private static void checkAlgorithm(String algorithm, Optional<CustomerKey> key) {
    if (key.isPresent()) {
      throw S3Errors.invalidArgument(
          ALGORITHM,
          algorithm,
          "Server Side Encryption with Customer provided key is incompatible with the encryption"
              + " method specified. Leave out one of them.");
    }
    refuseDualLayer(algorithm);
    if (!algorithm.equals(AES256) && !algorithm.equals(AWS_KMS)) {
      throw S3Errors.invalidArgument(
          ALGORITHM, algorithm, ALGORITHM + " must be " + AES256 + " or " + AWS_KMS + ".");
    }
  }

  /// @throws S3Exception `NotImplemented` for DSSE-KMS
  public static void refuseDualLayer(String algorithm) {
    if (algorithm.equals(AWS_KMS + ":dsse")) {
      throw new S3Exception(
          ErrorCode.NOT_IMPLEMENTED, "There is no dual-layer encryption (DSSE-KMS). Use aws:kms.");
    }
  }

  /// Clients send options that are not set with empty values.
  private static Optional<String> value(Headers headers, String name) {
    return Optional.ofNullable(headers.get(name)).filter(value -> !value.isEmpty());
  }

  private static boolean flag(String value) {
    if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
      throw S3Errors.invalidArgument(BUCKET_KEY, value, BUCKET_KEY + " must be true or false.");
    }
    return Boolean.parseBoolean(value);
  }

  private static void checkContext(String context) {
    if (context.length() > MAX_CONTEXT || !isObjectOfStrings(context)) {
      throw S3Errors.invalidArgument(
          CONTEXT,
          context,
          "%s must be a JSON object of strings, in up to %d characters of Base64."
              .formatted(CONTEXT, MAX_CONTEXT));
    }
  }

  private static boolean isObjectOfStrings(String base64) {
    try {
      JsonNode pairs = Json.MAPPER.readTree(Base64.getDecoder().decode(base64));
      return pairs.isObject() && pairs.valueStream().allMatch(JsonNode::isString);
    } catch (IllegalArgumentException | JacksonException e) {
      return false;
    }
  }

  /// Adds the headers of SSE-S3 or SSE-KMS to a response. Those of SSE-C only repeat the request:
  /// see [EncryptionOffer#confirm].
  public static void show(Encryption encryption, Headers answer) {
    if (encryption instanceof Encryption.ServerKey) {
      answer.set(ALGORITHM, AES256);
    } else if (encryption instanceof Encryption.Kms kms) {
      answer.set(ALGORITHM, AWS_KMS);
      kms.keyId().ifPresent(id -> answer.set(KEY_ID, id));
      if (kms.bucketKey()) {
        answer.set(BUCKET_KEY, "true");
      }
    }
  }

  /// The same for the request that has chosen the encryption. Only it sees the context.
  public static void showChosen(Encryption encryption, Headers answer) {
    show(encryption, answer);
    if (encryption instanceof Encryption.Kms kms) {
      kms.context().ifPresent(context -> answer.set(CONTEXT, context));
    }
  }
}
