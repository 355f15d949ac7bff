package org.martlet.storageservice.mirror.s3;

import java.util.List;
import java.util.stream.Stream;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.remote.SourceFault;
import org.martlet.remote.connect.WritableRemote;
import org.martlet.remote.s3.S3Bucket;
import org.martlet.remote.s3.S3Writes;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.Destination;
import org.martlet.storageservice.mirror.LocalVersions;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.remote.Remotes;

/// Sends to a bucket of any S3, one way.
public record S3Destination(Remotes remotes, Containers containers, ObjectLayers layers)
    implements Destination {
  /// The target id of a bucket in a store that has no versioning.
  private static final String UNVERSIONED = "unversioned";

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
    return delivery(caller, subject).send();
  }

  @Override
  public Compared compare(Caller caller, Subject subject) throws SourceFault, InterruptedException {
    return delivery(caller, subject).compare();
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
