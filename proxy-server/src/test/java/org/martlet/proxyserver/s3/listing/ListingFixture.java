package org.martlet.proxyserver.s3.listing;

import com.google.common.primitives.Bytes;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.martlet.clusterclient.backend.FakeListingServers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.S3Rows;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.AnyCaller;
import org.martlet.storageservice.FixedInfo;
import org.martlet.storageservice.ListedContent;
import org.martlet.storageservice.container.AccountLimits;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.copy.ForeignIds;

/// The lists of an account over servers that answer by a script.
final class ListingFixture {
  static final Owner OWNER = new Owner("AUTH_a", "Ann & Co");
  static final ObjectPath BUCKET = ObjectPath.container("AUTH_a", "b");

  final FakeListingServers servers = new FakeListingServers();
  private final Listings listings;

  /// @param limit rows that servers list at once
  ListingFixture(int limit) {
    StoragePolicies policies =
        new StoragePolicies(List.of(new StoragePolicy(0, "gold", true, false)));
    FixedInfo cache = new FixedInfo().account("AUTH_a");
    TimestampSource clock = new TimestampSource(() -> Instant.EPOCH);
    Accounts accounts = new Accounts(servers, cache, clock, policies, false);
    Containers containers = new Containers(servers, accounts, cache, policies, AccountLimits.NONE);
    ClusterSecret secret = new ClusterSecret("secret".getBytes(StandardCharsets.US_ASCII));
    this.listings =
        new Listings(
            accounts,
            containers,
            new ListedContent(null, containers),
            secret,
            limit,
            new SharedMemory(1 << 30));
  }

  /// The next answer about the bucket.
  ListingFixture rows(S3Row... rows) {
    return page(
        rows.length == 0 ? S3Rows.end() : Bytes.concat(S3Rows.group(List.of(rows)), S3Rows.end()));
  }

  /// The next answer about the bucket, byte by byte.
  ListingFixture page(byte[] bytes) {
    servers.answer("GET", "/AUTH_a/b", 200, bytes, "Content-Type", S3Rows.TYPE);
    return this;
  }

  String objects(String query) throws Exception {
    return text(
        listings.objects(
            new AnyCaller(), BUCKET, ObjectsQuery.parse(QueryString.parse(query)), OWNER));
  }

  String versions(String query) throws Exception {
    return text(
        listings.versions(
            new AnyCaller(),
            BUCKET,
            VersionsQuery.parse(QueryString.parse(query)),
            OWNER,
            ForeignIds.NONE));
  }

  String buckets(String query) throws Exception {
    return text(
        listings.buckets(
            new AnyCaller(), "AUTH_a", BucketsQuery.parse(QueryString.parse(query)), OWNER));
  }

  private static String text(Response answer) {
    return new String(
        Bodies.readAll(answer.body(), Integer.MAX_VALUE).join(), StandardCharsets.UTF_8);
  }
}
