package org.martlet.proxyserver.s3;

import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.operation.S3Operation;
import org.martlet.storageservice.container.BucketNames;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.AccountNumber;

/// Finds the account of the bucket that a request names. The bucket's rights are checked later.
///
/// A signed request means the bucket of the signer's own account, if that has or has ever had one
/// of that name. Otherwise it means the bucket that [BucketNames] finds. Where names are not
/// unique, it may only read that one: else an attacker could attract uploads by giving a bucket the
/// name of somebody else's. A request that names the bucket's owner means that account's bucket.
///
/// - Errors: an [S3Exception]; a [Failure] if the account cannot be looked up now.
/// - Threads: any; blocks.
final class BucketAccounts {
  private static final String OWNER = "x-amz-expected-bucket-owner";
  private static final String OWNER_OF_SOURCE = "x-amz-source-expected-bucket-owner";

  private final Containers containers;
  private final BucketNames names;

  BucketAccounts(Containers containers, BucketNames names) {
    this.containers = containers;
    this.names = names;
  }

  /// The account in which the bucket of a request is, or will be created.
  ///
  /// @param own the signer's account; empty for an anonymous request
  /// @param request an authenticated one
  /// @throws S3Exception `AccessDenied` or `NoSuchBucket` if the name means no bucket for this
  ///     sender
  String of(Optional<String> own, RequestContext request, Address address, S3Operation operation) {
    if (address.bucket().isEmpty() || operation == S3Operation.CREATE_BUCKET) {
      return own.filter(account -> owner(own, request, OWNER).orElse(account).equals(account))
          .orElseThrow(() -> new S3Exception(ErrorCode.ACCESS_DENIED));
    }
    // Programs send HEAD before they create a bucket, and then mean their own account's.
    boolean reads =
        operation.method() == S3Operation.Method.GET || operation == S3Operation.HEAD_OBJECT;
    return of(own, request, OWNER, address.bucket().get(), reads);
  }

  /// The account of the bucket that a copy reads from.
  ///
  /// @throws S3Exception `NoSuchBucket`, too: later, the error would be about the copy's own bucket
  String ofSource(Optional<String> own, RequestContext request, String bucket) {
    String account = of(own, request, OWNER_OF_SOURCE, bucket, true);
    if (!isThere(account, bucket)) {
      throw new S3Exception(ErrorCode.NO_SUCH_BUCKET).with("BucketName", bucket);
    }
    return account;
  }

  /// Checks the account that the path of a request with a token names.
  String named(RequestContext request, String account, String bucket) {
    boolean isOwn = request.principal().filter(who -> who.accounts().contains(account)).isPresent();
    return isOwn || request.mayRead(account) ? account : expected(request, account, bucket);
  }

  /// The buckets that a name can mean in a request whose sender is not known.
  ///
  /// @param named the account of the access key that the request names, without proof
  List<ObjectPath> candidates(Optional<String> named, String bucket) {
    return named
        .filter(account -> isThere(account, bucket))
        .map(List::of)
        .orElseGet(() -> names.claimants(checked(bucket)))
        .stream()
        .map(account -> S3Request.bucket(account, bucket))
        .toList();
  }

  /// Whether a request without a key can mean a bucket by that name.
  boolean isOpen(String bucket) {
    return !bucket.startsWith(".") && !candidates(Optional.empty(), bucket).isEmpty();
  }

  /// @param field the header field that names the bucket's owner
  private String of(
      Optional<String> own, RequestContext request, String field, String bucket, boolean reads) {
    Optional<String> expected = owner(own, request, field);
    if (expected.isPresent()) {
      return own.equals(expected) ? expected.get() : expected(request, expected.get(), bucket);
    }
    if (own.isPresent() && isThere(own.get(), bucket)) {
      return own.get();
    }
    Optional<String> found = accountOf(request, bucket);
    if (own.isEmpty()) {
      // Where names are not unique, those of private buckets are secret.
      return found.orElseThrow(
          () ->
              names.areUnique()
                  ? new S3Exception(ErrorCode.NO_SUCH_BUCKET).with("BucketName", bucket)
                  : new S3Exception(ErrorCode.ACCESS_DENIED));
    }
    if (found.isEmpty()) {
      return own.get();
    }
    if (!reads && !names.areUnique()) {
      throw notOwn("Your account has no bucket of that name.", field, bucket);
    }
    if (wasDeleted(own.get(), bucket)) {
      throw notOwn("Your account has deleted its bucket of that name.", field, bucket);
    }
    return found.get();
  }

  /// The account that a header field names. A number means only the signer's own: others can share
  /// one.
  private static Optional<String> owner(
      Optional<String> own, RequestContext request, String field) {
    Optional<String> given = Optional.ofNullable(request.headers().get(field));
    boolean isOwnNumber =
        given.isPresent()
            && given.equals(
                request
                    .principal()
                    .filter(who -> own.filter(who.accounts()::contains).isPresent())
                    .map(who -> AccountNumber.of(who.tenant())));
    return isOwnNumber ? own : given;
  }

  /// The error for a name that does not lead to the bucket of another account. Where names are
  /// unique, `NoSuchBucket` would say that the name is free.
  private S3Exception notOwn(String reason, String field, String bucket) {
    return new S3Exception(
            names.areUnique() ? ErrorCode.ACCESS_DENIED : ErrorCode.NO_SUCH_BUCKET,
            reason + " To use the bucket of another account, name that account in " + field + ".")
        .with("BucketName", bucket);
  }

  /// Checks another account that a request names as the owner. The sender must not learn whether a
  /// bucket exists that is closed to them.
  private String expected(RequestContext request, String account, String bucket) {
    if (!account.isEmpty() && !account.startsWith(".") && !account.contains("/")) {
      ObjectPath path = S3Request.bucket(account, bucket);
      if (names.isOpenTo(request.principal(), path)
          || (request.mayRead(account) && isThere(account, bucket))) {
        return account;
      }
    }
    throw new S3Exception(
        ErrorCode.ACCESS_DENIED,
        "The account that you expect has no bucket of that name, or gives you no access to it.");
  }

  /// @throws S3Exception `InvalidBucketName` if no container can have that name
  private static String checked(String bucket) {
    return String.valueOf(S3Request.bucket("any", bucket).container());
  }

  private boolean isThere(String account, String bucket) {
    return containers.info(S3Request.bucket(account, bucket)).exists();
  }

  private Optional<String> accountOf(RequestContext request, String bucket) {
    ClusterCaller cluster = new ClusterCaller(request.transactionId(), request.start());
    return Failure.ifInterrupted(
        () -> names.accountOf(cluster, checked(bucket), request.principal()));
  }

  private boolean wasDeleted(String account, String bucket) {
    return Failure.ifInterrupted(() -> names.wasDeleted(S3Request.bucket(account, bucket)));
  }
}
