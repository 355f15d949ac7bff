package org.martlet.storageservice.mirror.s3;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.s3.ObjectRefusal;
import org.martlet.remote.s3.S3Bucket;
import org.martlet.storageservice.object.Retention;

/// A name in a remote's bucket.
record RemoteName(
    Source source, S3Bucket bucket, String name, boolean keepsVersions, StoredName from)
    implements NameThere {
  /// How many versions a search lists, and how many of them it asks for their stamp.
  private static final int LISTED = 200;
  private static final int ASKED = 16;

  @Override
  public Optional<SourceVersion> look(Optional<String> id) throws SourceFault {
    try {
      return Optional.of(
          source.describe(new ObjectRef(bucket.bucket(), name, id, Optional.empty())));
    } catch (SourceFault fault) {
      return switch (fault.kind()) {
        case NO_SUCH_KEY -> Optional.empty();
        case UNREADABLE -> throw new ObjectRefusal(String.valueOf(fault.getMessage()));
        default -> throw fault;
      };
    }
  }

  @Override
  public Optional<SourceVersion> search(Outgoing version) throws SourceFault {
    if (!keepsVersions) {
      return look(Optional.empty()).filter(version::isIn);
    }
    // Encryption and other part sizes change the ETag, so the newest of its size counts, too.
    List<ListedVersion> sized =
        source.versionsOf(bucket.bucket(), name, VersionMarker.START, LISTED).versions().stream()
            .filter(
                listed ->
                    !listed.deleteMarker()
                        && listed.size() == version.size()
                        && !listed.id().equals(Optional.of(ListedVersion.NULL)))
            .toList();
    for (ListedVersion listed :
        sized.stream()
            .filter(one -> one.equals(sized.getFirst()) || one.etag().equals(version.etag()))
            .limit(ASKED)
            .toList()) {
      Optional<SourceVersion> copy = look(listed.id()).filter(version::isIn);
      if (copy.isPresent()) {
        return copy;
      }
    }
    return Optional.empty();
  }

  @Override
  public String upload(Outgoing version) throws SourceFault, InterruptedException {
    String id = new S3Upload(bucket, name, version, from.slices(version)).run();
    if (keepsVersions && id.equals(ListedVersion.NULL)) {
      throw new SourceFault(
          SourceFault.Kind.REFUSED,
          "the bucket " + bucket.bucket() + " no longer keeps versions; enable its versioning");
    }
    return id;
  }

  @Override
  public boolean isBehind(SourceVersion copy, Outgoing version) throws SourceFault {
    return keepsVersions
        && (lacksHold(copy, version)
            || stricter(copy, version).isPresent()
            || !source.tags(copy).equals(version.tags()));
  }

  @Override
  public void catchUp(SourceVersion copy, Outgoing version) throws SourceFault {
    if (lacksHold(copy, version)) {
      bucket.hold(copy);
    }
    Optional<Retention> retention = stricter(copy, version);
    if (retention.isPresent()) {
      bucket.retain(copy, retention.get().mode(), Instant.ofEpochSecond(retention.get().until()));
    }
    if (!source.tags(copy).equals(version.tags())) {
      bucket.setTags(copy, version.tags());
    }
  }

  private static boolean lacksHold(SourceVersion copy, Outgoing version) {
    return version.isHeld() && !((SourceVersion.S3) copy.details()).legalHold();
  }

  /// The retention that satisfies both sides, unless the copy has it.
  private Optional<Retention> stricter(SourceVersion copy, Outgoing version) {
    Optional<SourceVersion.Retained> there =
        ((SourceVersion.S3) copy.details())
            .retention()
            .filter(kept -> kept.until().isAfter(from.records().caller().at()));
    if (there.isEmpty()) {
      return version.retention();
    }
    var had = new Retention(there.get().compliance(), there.get().until().getEpochSecond());
    return version
        .retention()
        .map(
            own ->
                new Retention(
                    own.isCompliance() || had.isCompliance(), Math.max(own.until(), had.until())))
        .filter(both -> !both.equals(had));
  }

  @Override
  public void hide() throws SourceFault {
    bucket.hide(name);
  }
}
