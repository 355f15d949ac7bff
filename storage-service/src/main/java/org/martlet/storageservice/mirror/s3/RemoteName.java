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
import org.martlet.storageservice.likeness.Aspect;
import org.martlet.storageservice.likeness.Likeness;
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
    if (version.isEncrypted()) {
      bucket.mustEncrypt(name, version.storage());
    }
    if (version.isLocked()) {
      bucket.mustLock();
    }
    String id = new S3Upload(bucket, name, version, from.slices(version)).run();
    // MinIO and RustFS keep no versions of folders, nor below prefixes that a bucket excludes.
    if (keepsVersions
        && id.equals(ListedVersion.NULL)
        && !name.endsWith("/")
        && bucket.versions() != S3Bucket.Versions.KEPT) {
      throw new SourceFault(
          SourceFault.Kind.REFUSED,
          "the bucket " + bucket.bucket() + " no longer keeps versions; enable its versioning");
    }
    return id;
  }

  @Override
  public boolean isBehind(SourceVersion copy, Outgoing version) throws SourceFault {
    return lacksProtection(copy, version) || hasOtherTags(copy, version);
  }

  private boolean lacksProtection(SourceVersion copy, Outgoing version) {
    return lacksHold(copy, version)
        || stricter(copy, version).isPresent()
        || (version.isEncrypted() && ((SourceVersion.S3) copy.details()).encryption().isEmpty());
  }

  /// A store without versioning tends to have no tags, and is asked only if there should be some.
  private boolean hasOtherTags(SourceVersion copy, Outgoing version) throws SourceFault {
    return (keepsVersions || !version.tags().isEmpty())
        && !source.tags(copy).equals(version.tags());
  }

  @Override
  public void catchUp(SourceVersion copy, Outgoing version) throws SourceFault {
    if (!keepsVersions) {
      throw lacking(copy, version);
    }
    if (lacksHold(copy, version)) {
      bucket.hold(copy);
    }
    Optional<Retention> retention = stricter(copy, version);
    if (retention.isPresent()) {
      bucket.retain(copy, retention.get().mode(), Instant.ofEpochSecond(retention.get().until()));
    }
    if (hasOtherTags(copy, version)) {
      bucket.setTags(copy, version.tags());
    }
    // A store may agree to what it ignores.
    SourceVersion now = look(Optional.of(copy.id())).orElseThrow(S3Delivery::changed);
    if (isBehind(now, version)) {
      throw lacking(now, version);
    }
  }

  private ObjectRefusal lacking(SourceVersion copy, Outgoing version) {
    return new ObjectRefusal(
        "Its bytes have arrived, but the destination does not show its "
            + (lacksProtection(copy, version) ? "encryption, retention or legal hold." : "tags."));
  }

  /// What the key may not read stays unknown.
  @Override
  public Likeness likeness(SourceVersion copy) throws SourceFault {
    Likeness shown =
        Likeness.of(copy)
            .withoutHeader(StoredName.USERS + Outgoing.STAMP)
            .at(from.records().caller().at());
    Likeness known = shown.notKnowing(Aspect.RETENTION, Aspect.LEGAL_HOLD);
    known =
        orElse(
            known,
            before -> {
              source.mustShowLocks(copy);
              return shown;
            });
    known = orElse(known, before -> before.withTags(source.tags(copy)));
    return orElse(known, before -> before.withAcl(source.acl(copy)));
  }

  private interface Question {
    Likeness addTo(Likeness known) throws SourceFault;
  }

  private static Likeness orElse(Likeness known, Question question) throws SourceFault {
    try {
      return question.addTo(known);
    } catch (SourceFault fault) {
      if (fault.kind() == SourceFault.Kind.UNAVAILABLE) {
        throw fault;
      }
      return known;
    }
  }

  @Override
  public boolean isListed() throws SourceFault {
    return source.objects(bucket.bucket(), name, "", "", 1).objects().stream()
        .anyMatch(listed -> listed.name().equals(name));
  }

  /// MinIO does not list `a/b` beside `a`.
  @Override
  public void mustList() throws SourceFault, InterruptedException {
    if (!source.isMinio() || name.endsWith("/")) {
      return;
    }
    if (name.contains("/") && isHidden()) {
      throw new ObjectRefusal("The destination serves it, but does not list it.");
    }
    Optional<String> below = from.firstBelow();
    if (below.isPresent()
        && new RemoteName(source, bucket, below.get(), keepsVersions, from).isHidden()) {
      throw new ObjectRefusal(
          "It has arrived, but the destination no longer lists the names below it.");
    }
  }

  private boolean isHidden() throws SourceFault {
    return !isListed() && look(Optional.empty()).isPresent() && !isListed();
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
