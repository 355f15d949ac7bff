package org.martlet.proxyserver.s3.listing;

import java.util.Optional;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.ListedContent;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.OpenBuckets;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.copy.ForeignIds;

/// Answers the requests that list something.
///
/// - Rights: the [Caller] decides whether it may list a bucket. The right to see an account's
///   buckets is checked by the calling class.
/// - Bounds: all answers together take up to [#MEMORY], until clients have read them; beyond its
///   share of that, a caller gets `SlowDown`.
/// - Errors: [S3Exception] for a parameter that is not valid; a `Failure` of the service, `MISSING`
///   where there is no such bucket.
/// - Threads: any; blocks.
public final class Listings {
  private static final long MEMORY = 64 << 20;

  private final Accounts accounts;
  private final Containers containers;
  private final ListedContent content;
  private final PageTokens tokens;
  private final int limit;
  private final SharedMemory memory;

  /// @param secret signs the tokens with which clients ask for the next page; the same on every
  ///     proxy
  /// @param limit rows that account and container servers list at once
  public Listings(
      Accounts accounts,
      Containers containers,
      ListedContent content,
      ClusterSecret secret,
      int limit,
      SharedMemory heap) {
    this.memory = heap.pool(MEMORY);
    this.accounts = accounts;
    this.containers = containers;
    this.content = content;
    this.tokens = new PageTokens(secret);
    this.limit = limit;
  }

  /// ListBuckets: `GET /`.
  public Response buckets(Caller caller, String account, BucketsQuery query, Owner owner)
      throws InterruptedException {
    return buckets(
        caller,
        account,
        query,
        owner,
        (part, version) -> accounts.read(caller, account, Optional.of(part), false));
  }

  /// The same with only some buckets.
  public Response openBuckets(
      Caller caller, String account, BucketsQuery query, Owner owner, OpenBuckets.Choice choice)
      throws InterruptedException {
    return buckets(
        caller,
        account,
        query,
        owner,
        (part, version) -> accounts.read(caller, account, part, choice));
  }

  private Response buckets(
      Caller caller, String account, BucketsQuery query, Owner owner, PageReader.Source rows)
      throws InterruptedException {
    BucketList list = new BucketList(query, tokens, ObjectPath.account(account));
    Response response =
        answer(caller, ObjectPath.account(account), reader -> list.write(reader, rows, owner));
    // By this, another cluster knows what kind of remote it has.
    response.headers().set("Server", "Martlet");
    return response;
  }

  /// ListObjects, and with `list-type=2` ListObjectsV2: `GET /bucket`.
  public Response objects(Caller caller, ObjectPath bucket, ObjectsQuery query, Owner owner)
      throws InterruptedException {
    ObjectList list = new ObjectList(query, tokens, bucket);
    PageReader.Source rows = (part, version) -> containers.objectRows(caller, bucket, part);
    return answer(caller, bucket, reader -> list.write(reader, rows, owner));
  }

  /// ListObjectVersions: `GET /bucket?versions`.
  public Response versions(
      Caller caller, ObjectPath bucket, VersionsQuery query, Owner owner, ForeignIds ids)
      throws InterruptedException {
    VersionList list = new VersionList(query, bucket, ids);
    PageReader.Source rows =
        (part, version) -> containers.versionRows(caller, bucket, part, version);
    return answer(caller, bucket, reader -> list.write(reader, rows, owner));
  }

  /// Turns rows into a document.
  private interface Writing {
    Document write(PageReader reader) throws InterruptedException;
  }

  private Response answer(Caller caller, ObjectPath listed, Writing writing)
      throws InterruptedException {
    Payer payer = Payer.of(caller, listed.account());
    PageReader.Resolver resolver = rows -> content.resolve(caller, listed, rows);
    byte[] document;
    try (SharedMemory.Part making = memory.part(payer)) {
      document = writing.write(new PageReader(limit, making, resolver)).bytes();
    }
    SharedMemory.Part sending = memory.part(payer);
    if (!sending.take(document.length)) {
      throw new S3Exception(ErrorCode.SLOW_DOWN, "Too many listings are being sent. Try again.");
    }
    return new Response(
        200,
        Headers.of("Content-Type", "application/xml"),
        Bodies.sliced(document, sending::close));
  }
}
