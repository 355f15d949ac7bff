package org.martlet.proxyserver.s3;

import com.google.common.base.Ticker;
import java.io.IOException;
import java.util.Optional;
import org.martlet.common.http.Response;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.BucketChoice;
import org.martlet.proxyserver.s3.answer.SlowAnswers;
import org.martlet.proxyserver.s3.encryption.EncryptionOffer;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.event.Notifications;
import org.martlet.proxyserver.s3.inventory.Inventories;
import org.martlet.proxyserver.s3.lifecycle.BucketLifecycle;
import org.martlet.proxyserver.s3.lifecycle.LifecycleHeaders;
import org.martlet.proxyserver.s3.listing.BucketsQuery;
import org.martlet.proxyserver.s3.listing.Listings;
import org.martlet.proxyserver.s3.listing.ObjectsQuery;
import org.martlet.proxyserver.s3.listing.VersionsQuery;
import org.martlet.proxyserver.s3.lock.LockSetting;
import org.martlet.proxyserver.s3.operation.S3Operation;
import org.martlet.proxyserver.s3.replication.PeerRequests;
import org.martlet.proxyserver.s3.settings.Settings;
import org.martlet.proxyserver.s3.version.VersioningSetting;
import org.martlet.remote.ReplicationKey;
import org.martlet.storageservice.ListedContent;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.DeletionWaves;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.OpenBuckets;
import org.martlet.storageservice.policy.Action;

/// Passes a request to the class that carries out its [S3Operation].
///
/// - Threads: any; blocks.
final class OperationTable {
  private final Containers containers;
  private final SlowAnswers answers;
  private final Buckets buckets;
  private final Listings listings;
  private final MissingKeys missingKeys;
  private final ObjectReads reads;
  private final ObjectWrites writes;
  private final CopyObject copyObject;
  private final DeleteObjects deleteObjects;
  private final MultipartRequests multipart;
  private final TagRequests tags;
  private final AclRequests acls;
  private final SettingRequests set;
  private final Notifications notifications;
  private final Settings settings;
  private final VersioningSetting versioning;
  private final LockRequests locks;
  private final PeerRequests peers;

  OperationTable(
      S3Config config,
      S3Api.Services services,
      S3Api.Limits limits,
      ClusterSecret secret,
      EncryptionOffer encryption,
      Rules rules) {
    this.containers = services.containers();
    ObjectLayers layers = services.layers();
    this.buckets = new Buckets(containers, services.names(), services.grantees(), config.region());
    this.acls = new AclRequests(containers, layers.acls(), services.grantees());
    LifecycleHeaders lifecycle = new LifecycleHeaders(containers::info);
    this.writes =
        new ObjectWrites(
            layers.objects(),
            services.access(),
            layers.versions(),
            acls,
            encryption,
            lifecycle,
            limits.keyBytes());
    this.copyObject =
        new CopyObject(layers.objects(), writes, acls, lifecycle, layers.classes()::shownFor);
    this.answers =
        new SlowAnswers(
            failure -> ErrorAnswers.of(failure, Optional.empty(), true),
            services.requests(),
            SlowAnswers.Pace.usual());
    this.listings =
        new Listings(
            services.accounts(),
            containers,
            new ListedContent(layers.objects(), containers),
            secret,
            limits.rows(),
            layers.heap());
    this.missingKeys = new MissingKeys(containers);
    this.reads =
        new ObjectReads(
            layers.objects(),
            layers.joined()::parts,
            layers.versions()::of,
            lifecycle,
            object -> containers.info(object).mirrors());
    this.deleteObjects =
        new DeleteObjects(
            writes, buckets, rules, new DeletionWaves(layers.heap(), Ticker.systemTicker()));
    this.multipart = new MultipartRequests(services, writes, encryption, acls, answers, lifecycle);
    this.tags = new TagRequests(services);
    this.set =
        new SettingRequests(
            containers,
            new BucketLifecycle(containers, layers.classes()),
            new Inventories(containers, services.access(), encryption),
            services.replication(),
            encryption);
    this.notifications = new Notifications(containers, services.eventReceivers());
    this.settings = new Settings(containers, config.region());
    this.versioning = new VersioningSetting(containers);
    this.peers = services.peers();
    this.locks = new LockRequests(new LockSetting(containers), layers.locks());
  }

  Response answer(S3Request request) throws IOException, InterruptedException {
    return switch (request.operation()) {
      case LIST_BUCKETS -> buckets(request);
      case CREATE_BUCKET -> buckets.create(request);
      case HEAD_BUCKET -> buckets.head(request);
      case DELETE_BUCKET -> buckets.delete(request);
      case LIST_OBJECTS, LIST_OBJECTS_V2 -> objects(request);
      case LIST_OBJECT_VERSIONS -> versions(request);
      case GET_OBJECT, HEAD_OBJECT, GET_OBJECT_ATTRIBUTES -> read(request);
      case PUT_OBJECT -> writes.put(request);
      case COPY_OBJECT -> copy(request);
      case DELETE_OBJECT -> writes.delete(request);
      case DELETE_OBJECTS -> deleteObjects.delete(request);
      case CREATE_MULTIPART_UPLOAD -> multipart.create(request);
      case UPLOAD_PART -> multipart.part(request);
      case UPLOAD_PART_COPY -> multipart.copyPart(request);
      case COMPLETE_MULTIPART_UPLOAD -> multipart.complete(request);
      case ABORT_MULTIPART_UPLOAD -> multipart.abort(request);
      case LIST_PARTS -> multipart.parts(request);
      case LIST_MULTIPART_UPLOADS -> multipart.open(request);
      case GET_OBJECT_TAGGING, PUT_OBJECT_TAGGING, DELETE_OBJECT_TAGGING -> tags.ofObject(request);
      case GET_BUCKET_TAGGING, PUT_BUCKET_TAGGING, DELETE_BUCKET_TAGGING -> tags.ofBucket(request);
      case GET_OBJECT_ACL -> acls.ofObject(request);
      case PUT_OBJECT_ACL -> acls.setOfObject(request);
      case GET_BUCKET_ACL -> acls.ofBucket(request);
      case PUT_BUCKET_ACL -> acls.setOfBucket(request);
      case GET_OBJECT_LOCK_CONFIGURATION -> locks.configuration(request);
      case PUT_OBJECT_LOCK_CONFIGURATION -> locks.configure(request);
      case GET_OBJECT_RETENTION -> locks.retention(request);
      case PUT_OBJECT_RETENTION -> locks.retain(request);
      case GET_OBJECT_LEGAL_HOLD -> locks.legalHold(request);
      case PUT_OBJECT_LEGAL_HOLD -> locks.hold(request);
      case PUT_BUCKET_VERSIONING -> setVersioning(request);
      case GET_BUCKET_POLICY, PUT_BUCKET_POLICY, DELETE_BUCKET_POLICY -> set.policy(request);
      case GET_BUCKET_POLICY_STATUS -> set.policyStatus(request);
      case GET_PUBLIC_ACCESS_BLOCK, PUT_PUBLIC_ACCESS_BLOCK, DELETE_PUBLIC_ACCESS_BLOCK ->
          set.publicAccessBlock(request);
      case GET_BUCKET_OWNERSHIP_CONTROLS,
          PUT_BUCKET_OWNERSHIP_CONTROLS,
          DELETE_BUCKET_OWNERSHIP_CONTROLS ->
          set.ownership(request);
      case GET_BUCKET_CORS, PUT_BUCKET_CORS, DELETE_BUCKET_CORS -> set.cors(request);
      case GET_BUCKET_WEBSITE, PUT_BUCKET_WEBSITE, DELETE_BUCKET_WEBSITE -> set.website(request);
      case GET_BUCKET_ENCRYPTION, PUT_BUCKET_ENCRYPTION, DELETE_BUCKET_ENCRYPTION ->
          set.encryption(request);
      case GET_BUCKET_LIFECYCLE_CONFIGURATION,
          PUT_BUCKET_LIFECYCLE_CONFIGURATION,
          DELETE_BUCKET_LIFECYCLE ->
          set.lifecycle(request);
      case LIST_BUCKET_INVENTORY_CONFIGURATIONS -> set.inventories(request);
      case GET_BUCKET_INVENTORY_CONFIGURATION,
          PUT_BUCKET_INVENTORY_CONFIGURATION,
          DELETE_BUCKET_INVENTORY_CONFIGURATION ->
          set.inventory(request);
      case GET_BUCKET_NOTIFICATION_CONFIGURATION ->
          notifications.get(request.caller(), request.bucket());
      case PUT_BUCKET_NOTIFICATION_CONFIGURATION -> setNotifications(request);
      case GET_BUCKET_REPLICATION, PUT_BUCKET_REPLICATION, DELETE_BUCKET_REPLICATION ->
          set.replication(request);
      case REPLICATE_OBJECT -> peers.answer(request.context(), request.caller(), request.bucket());
      case GET_BUCKET_LOCATION,
          GET_BUCKET_VERSIONING,
          GET_BUCKET_ACCELERATE_CONFIGURATION,
          GET_BUCKET_LOGGING,
          GET_BUCKET_REQUEST_PAYMENT ->
          settings.ofBucket(request.caller(), request.bucket(), request.operation());
      case PUT_BUCKET_LOGGING, PUT_BUCKET_REQUEST_PAYMENT -> keepSetting(request);
    };
  }

  /// Stores the file of a form, whatever else its request says.
  Response putObject(S3Request request) throws InterruptedException {
    return writes.put(request);
  }

  private Response buckets(S3Request request) throws InterruptedException {
    S3Caller caller = request.caller();
    String account = request.account();
    Optional<OpenBuckets.Choice> some = BucketChoice.of(request.context(), caller, account);
    if (some.isEmpty()) {
      caller.must(Effect.of(Action.LIST_ALL_MY_BUCKETS, ObjectPath.account(account)));
    }
    BucketsQuery query = request.query(BucketsQuery.class);
    Response list =
        some.isEmpty()
            ? listings.buckets(caller, account, query, AclRequests.owner(request))
            : listings.openBuckets(caller, account, query, AclRequests.owner(request), some.get());
    list.headers().set(ReplicationKey.OFFER, "1");
    return list;
  }

  private Response objects(S3Request request) throws InterruptedException {
    return listings.objects(
        request.caller(),
        request.bucket(),
        request.query(ObjectsQuery.class),
        AclRequests.owner(request));
  }

  private Response versions(S3Request request) throws InterruptedException {
    return listings.versions(
        request.caller(),
        request.bucket(),
        request.query(VersionsQuery.class),
        AclRequests.owner(request),
        request.ids());
  }

  private Response copy(S3Request request) throws InterruptedException {
    return answers.answer(request.caller(), () -> copyObject.copy(request));
  }

  /// Reads an object. Only users who may list the bucket learn that there is none, as at Amazon.
  private Response read(S3Request request) throws InterruptedException {
    try {
      return request.operation() == S3Operation.GET_OBJECT_ATTRIBUTES
          ? reads.attributes(request)
          : reads.read(request);
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        missingKeys.mustBeVisible(request);
      }
      throw failure;
    } catch (S3Exception problem) {
      if (problem.code() == ErrorCode.ACCESS_DENIED && missingKeys.isVisiblyMissing(request)) {
        throw new Failure(Failure.Plain.MISSING);
      }
      throw problem;
    }
  }

  private Response setVersioning(S3Request request) throws InterruptedException {
    return versioning.set(request.caller(), request.bucket(), request.document());
  }

  private Response setNotifications(S3Request request) throws InterruptedException {
    return notifications.put(request.caller(), request.bucket(), request.document());
  }

  /// Answers a request to change a setting that has one value only.
  private Response keepSetting(S3Request request) throws InterruptedException {
    return settings.change(
        request.caller(), request.bucket(), request.operation(), request::document);
  }
}
