package org.martlet.proxyserver.s3;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.body.UploadBody;
import org.martlet.proxyserver.s3.encryption.CustomerKeyHeaders;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.operation.QueryArguments;
import org.martlet.proxyserver.s3.operation.S3Operation;
import org.martlet.proxyserver.s3.sign.Signed;
import org.martlet.proxyserver.s3.version.VersionIds;
import org.martlet.storageservice.checksum.ChecksumAlgorithm;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.copy.ForeignIds;
import org.martlet.storageservice.seal.CustomerKey;

/// A request with a valid signature, or without one.
///
/// @param context the same request in the form that the whole proxy uses
/// @param address its target
/// @param arguments what it asks for
/// @param signed its signer, and the form of its body
/// @param account the bucket's account; without a bucket, the signer's
/// @param sources finds the account of the bucket that a copy reads from
/// @param buckets finds the facts about a bucket
/// @param ids finds imported versions
/// @param versionId Martlet's id of the version that the request names; empty for the current one
record S3Request(
    RequestContext context,
    Address address,
    S3Arguments arguments,
    Signed signed,
    String account,
    UnaryOperator<String> sources,
    Function<ObjectPath, ContainerInfo> buckets,
    ForeignIds ids,
    Optional<String> versionId) {
  /// For settings, which are stored in a few KiB. Lists of keys and of parts have their own limits.
  private static final int MAX_DOCUMENT = 2 << 20;

  /// A request that knows no foreign ids yet.
  S3Request(
      RequestContext context,
      Address address,
      S3Arguments arguments,
      Signed signed,
      String account,
      UnaryOperator<String> sources,
      Function<ObjectPath, ContainerInfo> buckets) {
    this(
        context,
        address,
        arguments,
        signed,
        account,
        sources,
        buckets,
        ForeignIds.NONE,
        arguments.versionId());
  }

  S3Operation operation() {
    return arguments.operation();
  }

  /// The operation's own parameters.
  ///
  /// @throws S3Exception if one is not valid
  <T extends QueryArguments> T query(Class<T> type) {
    return type.cast(arguments.query().get());
  }

  /// The same request, which may name a version by the id that it had before its import.
  S3Request resolving(ForeignIds foreign) {
    return new S3Request(
        context,
        address,
        arguments,
        signed,
        account,
        sources,
        buckets,
        foreign,
        versionId.map(id -> VersionIds.resolve(foreign, object(), id)));
  }

  Headers headers() {
    return context.headers();
  }

  /// The key of SSE-C for the request's object.
  ///
  /// @throws S3Exception if it is not valid, or came without TLS
  Optional<CustomerKey> customerKey() {
    return CustomerKeyHeaders.OBJECT.in(headers(), context::isSecure);
  }

  S3Caller caller() {
    return new S3Caller(this);
  }

  /// The body, checked against every checksum and signature that the client sent.
  UploadBody body() {
    return body(headers());
  }

  /// @param vouching the header fields that describe the body
  UploadBody body(Headers vouching) {
    return UploadBody.of(context.body(), vouching, signed.form(), signed.sha256(), signed.chunks());
  }

  /// The same, and always computes a checksum by this algorithm.
  UploadBody body(ChecksumAlgorithm algorithm) {
    return UploadBody.of(
        context.body(),
        headers(),
        signed.form(),
        signed.sha256(),
        signed.chunks(),
        Optional.of(algorithm));
  }

  /// Reads the document in the request's body.
  ///
  /// @throws S3Exception if it is too long, or does not match its checksum or signature
  byte[] document() {
    byte[] document = body().readAll(MAX_DOCUMENT);
    context.audit().document(new String(document, StandardCharsets.UTF_8));
    return document;
  }

  /// The bucket's path.
  ObjectPath bucket() {
    return bucket(account, address.bucket().orElseThrow());
  }

  /// @throws S3Exception `InvalidBucketName` if no container can have that name
  static ObjectPath bucket(String account, String name) {
    try {
      return ObjectPath.container(account, name);
    } catch (IllegalArgumentException e) {
      throw new S3Exception(ErrorCode.INVALID_BUCKET_NAME).with("BucketName", name);
    }
  }

  /// The path of the bucket that contains an object, or of the bucket itself.
  static ObjectPath bucketOf(ObjectPath path) {
    return ObjectPath.container(path.account(), String.valueOf(path.container()));
  }

  /// The path of the bucket that a copy reads from.
  ObjectPath source(String name) {
    return bucket(sources.apply(name), name);
  }

  /// The object's path.
  ObjectPath object() {
    return object(bucket(), address.key().orElseThrow());
  }

  /// @throws S3Exception `KeyTooLongError`
  static ObjectPath object(ObjectPath bucket, String key) {
    return ObjectPath.object(bucket.account(), String.valueOf(bucket.container()), key);
  }
}
