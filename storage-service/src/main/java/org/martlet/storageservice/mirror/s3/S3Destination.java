package org.martlet.storageservice.mirror.s3;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectPage;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.connect.WritableRemote;
import org.martlet.remote.s3.ObjectRefusal;
import org.martlet.remote.s3.S3Bucket;
import org.martlet.remote.s3.S3Writes;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Destination;
import org.martlet.storageservice.mirror.LocalVersions;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.mirror.Surplus;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.remote.Remotes;

/// Sends to a bucket of any S3, one way.
public record S3Destination(Remotes remotes, Containers containers, ObjectLayers layers)
    implements Destination {
  /// The target id of a bucket in a store that has no versioning.
  private static final String UNVERSIONED = "unversioned";

  private static final int AT_ONCE = 32;
  private static final Compared ONLY_THERE =
      new Compared(Compared.Kind.CHANGED_THERE, "Only the destination has it.");
  private static final Compared HISTORY =
      new Compared(
          Compared.Kind.LEFT_OUT,
          "Delete markers and noncurrent versions that only the destination has were not compared.");

  @Override
  public String open(Caller caller, ObjectPath bucket, Mirror mirror) throws SourceFault {
    if (mirror.has(MirrorRule.Option.REMOVALS)) {
      throw unfit(
          mirror,
          "is in no Martlet, so versions cannot be removed there. Disable DeleteReplication.");
    }
    S3Bucket there = bucket(mirror.target());
    S3Bucket.Versions versions = there.versions();
    if (versions == S3Bucket.Versions.DISABLED) {
      throw unfit(mirror, "must have versioning enabled.");
    }
    if (ObjectLockConfiguration.of(containers.info(bucket)).isPresent() && !there.hasObjectLock()) {
      throw unfit(mirror, "must have Object Lock, as the source has.");
    }
    return versions == S3Bucket.Versions.KEPT ? "" : UNVERSIONED;
  }

  /// The other containers whose content the manifests of a bucket can bring along.
  public static List<ObjectPath> segmentsOf(ObjectPath bucket) {
    return Stream.of("_segments", "+segments")
        .map(end -> ObjectPath.container(bucket.account(), bucket.container() + end))
        .toList();
  }

  private static Failure unfit(Mirror mirror, String why) {
    return new Failure(
        Failure.Kind.INVALID, "The destination bucket " + mirror.target() + " " + why);
  }

  @Override
  public Sent send(Caller caller, Subject subject) throws SourceFault, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        return sendOnce(caller, subject);
      } catch (SourceFault fault) {
        boolean mayPass = !fault.isRejection();
        // The queue repeats each subject by itself.
        if ((mayPass && (subject.isQueued() || fault.kind() != SourceFault.Kind.UNAVAILABLE))
            || !takesOthers(subject)) {
          throw fault;
        }
        if (mayPass) {
          throw ofOne(fault);
        }
        if (attempt == 2) {
          return delivery(caller, subject)
              .refuse(
                  new ObjectRefusal(
                      "The destination takes others, but not this: " + fault.getMessage()));
        }
      }
    }
  }

  private Sent sendOnce(Caller caller, Subject subject) throws SourceFault, InterruptedException {
    S3Delivery delivery = delivery(caller, subject);
    try {
      bucket(subject.mirror().target()).mustTellApart(subject.name(), kmsKey(subject));
    } catch (ObjectRefusal ofName) {
      return delivery.hasBody() ? delivery.refuse(ofName) : Sent.NOTHING;
    }
    return delivery.send();
  }

  /// Tells one object's fault from an outage, by all kinds of requests that a new version takes.
  private boolean takesOthers(Subject subject) {
    try {
      bucket(subject.mirror().target()).anyTrial(otherName(subject), kmsKey(subject));
    } catch (SourceFault | ObjectRefusal outage) {
      return false;
    }
    return showsOthers(subject);
  }

  private boolean showsOthers(Subject subject) {
    MirrorTarget target = subject.mirror().target();
    String name = otherName(subject);
    try {
      Source source = remotes.source(target.remote());
      source.versionsOf(target.bucket(), name, VersionMarker.START, 1);
      source.describe(ObjectRef.current(target.bucket(), name));
      return true;
    } catch (SourceFault fault) {
      return fault.kind() == SourceFault.Kind.NO_SUCH_KEY;
    }
  }

  private static String kmsKey(Subject subject) {
    return subject.mirror().rules().stream()
        .map(MirrorRule::kmsKey)
        .filter(key -> !key.isEmpty())
        .findFirst()
        .orElse("");
  }

  /// The key's rights may end with the rule's prefix.
  private static String otherName(Subject subject) {
    return subject.mirror().rules().stream()
            .map(rule -> rule.filter().prefix().orElse(""))
            .filter(subject.name()::startsWith)
            .findFirst()
            .orElse("")
        + "martlet-trial";
  }

  private static Failure ofOne(SourceFault fault) {
    return new Failure(Failure.Kind.UNAVAILABLE, "At the destination: " + fault.getMessage());
  }

  @Override
  public Compared compare(Caller caller, Subject subject) throws SourceFault, InterruptedException {
    S3Delivery delivery = delivery(caller, subject);
    try {
      bucket(subject.mirror().target()).mustTellApart(subject.name(), kmsKey(subject));
      return delivery.compare();
    } catch (ObjectRefusal ofName) {
      return delivery.hasBody()
          ? new Compared(Compared.Kind.MISSING, String.valueOf(ofName.getMessage()))
          : Compared.EQUAL;
    } catch (SourceFault fault) {
      if (fault.kind() == SourceFault.Kind.NOT_UNDERSTOOD || showsOthers(subject)) {
        throw ofOne(fault);
      }
      throw fault;
    }
  }

  /// Only the current objects: a history there has other ids, and keeps what is removed here.
  @Override
  public Surplus surplus(Caller caller, ObjectPath bucket, Mirror mirror, String after)
      throws SourceFault, InterruptedException {
    MirrorTarget target = mirror.target();
    ObjectPage page;
    try {
      page =
          remotes.source(target.remote()).objects(target.bucket(), "", "", after, Source.MAX_PAGE);
    } catch (SourceFault fault) {
      if (fault.kind() != SourceFault.Kind.NOT_UNDERSTOOD) {
        throw fault;
      }
      return Surplus.unasked(String.valueOf(fault.getMessage()));
    }
    List<Surplus.Found> found =
        new ArrayList<>(
            FewAtOnce.found(
                page.objects().stream().map(ListedVersion::name).filter(mirror::concerns).toList(),
                AT_ONCE,
                name -> surplus(caller, bucket, name)));
    if (after.isEmpty() && !mirror.targetId().equals(UNVERSIONED)) {
      found.add(new Surplus.Found("", "", HISTORY));
    }
    return new Surplus(found, page.next());
  }

  /// Empty if the name has a version or a delete marker here, so that [#compare] has seen it.
  private Optional<Surplus.Found> surplus(Caller caller, ObjectPath bucket, String name)
      throws InterruptedException {
    var onlyThere = Optional.of(new Surplus.Found(name, "", ONLY_THERE));
    if (name.indexOf('\0') >= 0) {
      return onlyThere;
    }
    var path = new ObjectPath(bucket.account(), bucket.container(), name);
    try {
      ObjectHead current =
          new LocalVersions(layers.foreign(), containers, caller, path).look(Optional.empty());
      return current.isLive() || current.isMarker() ? Optional.empty() : onlyThere;
    } catch (Failure failure) {
      return Optional.of(Surplus.Found.unreadable(name, ""));
    }
  }

  private S3Delivery delivery(Caller caller, Subject subject)
      throws SourceFault, InterruptedException {
    MirrorTarget target = subject.mirror().target();
    var here =
        new StoredName(
            new LocalVersions(layers.foreign(), containers, caller, subject.path()),
            layers.objects(),
            subject.mirror());
    return new S3Delivery(
        subject,
        here,
        new RemoteName(
            remotes.source(target.remote()),
            bucket(target),
            subject.name(),
            !subject.mirror().targetId().equals(UNVERSIONED),
            here));
  }

  private S3Bucket bucket(MirrorTarget target) throws SourceFault {
    WritableRemote remote = remotes.writable(target.remote());
    S3Writes writes =
        remote
            .s3()
            .orElseThrow(
                () ->
                    new SourceFault(
                        SourceFault.Kind.REFUSED,
                        "the remote " + target.remote() + " has no access key of S3"));
    return new S3Bucket(writes, remote.remote().kind(), target.bucket(), target.account());
  }
}
