package org.martlet.proxyserver.s3.replication;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.Response;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Versioning;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.mirror.Mirrors;
import org.martlet.storageservice.mirror.s3.S3Destination;
import org.martlet.storageservice.object.ContainerVersioning;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.remote.Remotes;

/// Reads and changes the replication of buckets.
///
/// - Rights: the calling class checks those to the setting; this class, that the sender may read
///   what is sent, and use its destinations.
/// - Errors: an [S3Exception], or a [Failure] of the service.
/// - Threads: any; blocks.
public record BucketReplication(Containers containers, Mirrors mirrors, Remotes remotes) {
  private static final Set<MirrorTarget.Kind> KINDS =
      Set.of(MirrorTarget.Kind.MARTLET, MirrorTarget.Kind.S3);
  private static final List<Action> SENDING =
      List.of(Action.PUT_REPLICATION_CONFIGURATION, Action.GET_OBJECT, Action.GET_OBJECT_VERSION);

  /// GetBucketReplication.
  public Response read(Caller caller, ObjectPath bucket) throws InterruptedException {
    Map<NamedDestination, List<MirrorRule>> rules = new LinkedHashMap<>();
    containers.fresh(caller, bucket).mirrors().all().stream()
        .filter(mirror -> KINDS.contains(mirror.target().kind()))
        .forEach(mirror -> rules.put(NamedDestination.of(mirror.target()), mirror.rules()));
    if (rules.isEmpty()) {
      throw new S3Exception(ErrorCode.REPLICATION_CONFIGURATION_NOT_FOUND)
          .with("BucketName", String.valueOf(bucket.container()));
    }
    return ReplicationWriter.write(rules).response();
  }

  /// PutBucketReplication.
  public Response put(RequestContext request, Caller caller, ObjectPath bucket, byte[] document)
      throws InterruptedException {
    ContainerInfo info = containers.fresh(caller, bucket);
    Map<MirrorTarget, List<MirrorRule>> wanted = new LinkedHashMap<>();
    for (var rules : ReplicationReader.read(document).entrySet()) {
      SENDING.forEach(action -> mustOnAll(caller, action, bucket, rules.getValue()));
      NamedDestination named = rules.getKey();
      wanted.put(
          named.remote().isEmpty()
              ? here(request, bucket, named)
              : elsewhere(request, bucket, named),
          rules.getValue());
    }
    wanted.forEach(
        (target, rules) ->
            S3Destination.segmentsOf(bucket).stream()
                .filter(
                    segments ->
                        target.kind() == MirrorTarget.Kind.S3
                            && containers.known(segments).exists())
                .forEach(segments -> mustOnAll(caller, Action.GET_OBJECT, segments, rules)));
    if (ContainerVersioning.of(info) != Versioning.ON) {
      throw invalid(
          "Versioning must be 'Enabled' on the bucket to apply a replication configuration.");
    }
    replace(caller, bucket, wanted);
    return Response.empty(200);
  }

  /// A public ACL of the bucket does not count: objects can have private ones.
  private void mustOnAll(Caller caller, Action action, ObjectPath bucket, List<MirrorRule> rules) {
    ContainerInfo info = containers.known(bucket).forObject(PublicAcl.NOBODY);
    rules.forEach(
        rule ->
            caller.must(Effect.onEach(action, bucket, rule.filter().prefix().orElse("")), info));
  }

  /// DeleteBucketReplication.
  public Response remove(Caller caller, ObjectPath bucket) throws InterruptedException {
    replace(caller, bucket, Map.of());
    return Response.empty(204);
  }

  private void replace(Caller caller, ObjectPath bucket, Map<MirrorTarget, List<MirrorRule>> wanted)
      throws InterruptedException {
    try {
      mirrors.replace(caller, bucket, KINDS, wanted);
    } catch (SourceFault e) {
      throw switch (e.kind()) {
        case UNAVAILABLE ->
            new S3Exception(
                ErrorCode.SERVICE_UNAVAILABLE,
                "The destination cannot be asked now: " + e.getMessage());
        case NO_SUCH_BUCKET ->
            invalid("Destination bucket must exist. Create it with versioning: " + e.getMessage());
        default -> invalid("The destination refuses replication: " + e.getMessage());
      };
    }
  }

  /// The cluster writes there with its own rights, so the sender must have all rights to it.
  private MirrorTarget here(RequestContext request, ObjectPath bucket, NamedDestination named) {
    ObjectPath other = ObjectPath.container(bucket.account(), named.bucket());
    if (!named.account().isEmpty() || other.equals(bucket)) {
      throw invalid(
          named.arn()
              + " must be another bucket of this account, without an Account. For another store, write arn:aws:s3:::REMOTE/BUCKET or arn:martlet:replication::REMOTE:BUCKET.");
    }
    ContainerInfo info = containers.known(other);
    if (!request
        .verdict(Effect.of(Action.PUT_BUCKET_POLICY, other), info, request.facts())
        .isAllowed()) {
      throw new S3Exception(
          ErrorCode.ACCESS_DENIED,
          "Only an owner with all rights to " + named.bucket() + " may replicate into it.");
    }
    if (!info.exists()) {
      throw invalid(
          "Destination bucket must exist: this account has no bucket %s. For another store, write arn:aws:s3:::REMOTE/BUCKET or arn:martlet:replication::REMOTE:BUCKET."
              .formatted(named.bucket()));
    }
    return named.as(MirrorTarget.Kind.MARTLET);
  }

  /// Only operators learn which remotes exist.
  private MirrorTarget elsewhere(RequestContext request, ObjectPath bucket, NamedDestination named)
      throws InterruptedException {
    Optional<Remotes.RemoteInfo> remote = remotes.find(named.remote());
    boolean isOperator =
        request.principal().filter(Principal::isResellerAdmin).isPresent()
            && request.controls(bucket.account());
    if (!isOperator
        && remote.stream()
            .flatMap(found -> found.grants().stream())
            .noneMatch(grant -> grant.covers(bucket.account(), named.bucket()))) {
      throw new S3Exception(
          ErrorCode.ACCESS_DENIED,
          "This account may not replicate there. An operator can allow it: martlet remote allow %s --account %s --bucket %s"
              .formatted(named.remote(), bucket.account(), named.bucket()));
    }
    RemoteKind kind =
        remote
            .flatMap(Remotes.RemoteInfo::kind)
            .orElseThrow(
                () ->
                    invalid(
                        "There is no remote "
                            + named.remote()
                            + ": run 'martlet remote add' first."));
    if (kind == RemoteKind.MARTLET && !isOperator && !named.account().isEmpty()) {
      throw new S3Exception(
          ErrorCode.ACCESS_DENIED,
          "Only operators may choose the Account of a destination in a Martlet.");
    }
    return named.as(
        switch (kind) {
          case MARTLET -> MirrorTarget.Kind.MARTLET;
          case S3, MINIO, SEAWEEDFS -> MirrorTarget.Kind.S3;
          case SWIFT ->
              throw invalid(
                  "The remote "
                      + named.remote()
                      + " has a log-in of Swift. Add it with an access key, or use container sync.");
        });
  }

  private static S3Exception invalid(String text) {
    return new S3Exception(ErrorCode.INVALID_REQUEST, text);
  }
}
