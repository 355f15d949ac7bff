package org.martlet.storageservice.copy;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.Md5;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.Download;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Source;
import org.martlet.remote.SourceAcl;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourcePart;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.DigestFailure;
import org.martlet.storageservice.container.EndedUploadFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.Manifest;
import org.martlet.storageservice.object.ForeignWrites.Slot;
import org.martlet.storageservice.object.ObjectAcls;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;

/// Fetches one version from its source, and stores it.
final class BodyCopy {
  /// Twice what Swift accepts by default; the stored form is longer than the one that was sent.
  private static final int MAX_MANIFEST = 16 << 20;

  private final ClusterName local;
  private final Source source;
  private final ListedVersion listed;
  private final Slot slot;
  private final boolean replaces;
  private final Set<String> lost = new HashSet<>();

  /// @param replaces whether it takes the place of an earlier copy
  BodyCopy(ClusterName local, ListedVersion listed, Slot slot, boolean replaces) {
    this.local = local;
    this.source = local.source();
    this.listed = listed;
    this.slot = slot;
    this.replaces = replaces;
  }

  Copied run() throws SourceFault, InterruptedException {
    ObjectRef ref = listed.in(local.of().bucket());
    try {
      return Copied.one(PartsCopy.isNeededFor(listed.etag()) ? inParts(ref) : whole(ref), lost);
    } catch (DigestFailure wrong) {
      throw CheckedBody.wrong("ETag");
    } catch (EndedUploadFailure ended) {
      throw new Failure(Failure.Kind.RIVAL, "The upload of the copy was aborted.");
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.CLIENT_GONE
          || failure.kind() == Failure.Kind.CLIENT_TOO_SLOW) {
        throw brokenOff(failure);
      }
      throw failure;
    }
  }

  private long whole(ObjectRef ref) throws SourceFault, InterruptedException {
    try (Download download = source.open(ref, Optional.empty())) {
      SourceVersion version = download.version();
      Headers attributes = attributes(version);
      if (SourceAttributes.isManifest(version)) {
        LargeObjects.write(
            manifest(download), new NewObject(attributes, Optional.empty(), false), this::put);
        return version.size();
      }
      Optional<String> md5 =
          Optional.of(version.etag()).filter(etag -> SourceAttributes.hasDigest(version));
      var checked =
          new CheckedBody(
              version.size(),
              md5.isEmpty() && version.details() instanceof SourceVersion.S3 s3
                  ? s3.checksums()
                  : Map.of());
      NewObject object =
          new NewObject(
              attributes,
              md5,
              false,
              () -> {
                checked.mustMatch();
                return new Headers();
              });
      if (!put(object, checked.watching(download.body())).etag().equals(version.etag())) {
        lost.add("An ETag that was no MD5 is now the MD5 of the content.");
      }
      return version.size();
    }
  }

  /// The segments of a static large object need not be here yet.
  static Manifest manifest(Download download) throws SourceFault {
    if (download.version().size() > MAX_MANIFEST) {
      throw new Failure(Failure.Kind.INVALID, "The manifest is longer than 16 MiB.");
    }
    try {
      byte[] text = new BlockingBody(download.body()).readAll(MAX_MANIFEST);
      if (!Md5.hex(text).equals(download.version().etag())) {
        throw CheckedBody.wrong("ETag");
      }
      return Manifest.of(LargeObjects.entries(text));
    } catch (HttpFault e) {
      throw brokenOff(e);
    }
  }

  static SourceFault brokenOff(Exception cause) {
    return new SourceFault(
        SourceFault.Kind.UNAVAILABLE, "A download from the source broke off.", cause);
  }

  private long inParts(ObjectRef ref) throws SourceFault, InterruptedException {
    SourceVersion version = source.describe(ref);
    Headers attributes = attributes(version);
    List<SourcePart> parts = source.parts(version);
    if (parts.isEmpty()) {
      lost.add("The source does not tell the sizes of parts, so they differ here.");
    }
    new PartsCopy(local.cluster().uploads(), local.caller(), source, slot.path())
        .run(
            version,
            parts,
            (manifest, text) -> {
              Headers all = manifest.attributes().copy();
              attributes.forEach(all::set);
              return put(manifest.with(all, manifest.etag()), text);
            });
    return version.size();
  }

  private Headers attributes(SourceVersion version) throws SourceFault, InterruptedException {
    Optional<SourceAcl> acl = source.acl(version);
    ContainerInfo container = local.container();
    if (acl.isPresent() && SourceAttributes.losesGrants(acl.get(), container)) {
      lost.add("An ACL has lost grants to named users, or public ones that the bucket blocks.");
    }
    Headers attributes = local.translate(version, acl);
    local.allowAcl(ObjectAcls.in(attributes));
    return attributes.set(
        slot.isVersion() ? Attributes.FOREIGN_ID : Attributes.FOREIGN_ETAG,
        SourceClocks.origin(listed));
  }

  /// Tags and metadata pass a fence, so this looks again after the last byte.
  private Stored put(NewObject object, Body body) throws InterruptedException {
    Supplier<Headers> later =
        () -> {
          if (replaces && Failure.ifInterrupted(() -> local.look(VersionId.NULL)).isTouched()) {
            throw new Failure(Failure.Kind.RIVAL, "A client has just changed the object here.");
          }
          return object.later().get();
        };
    return local.cluster().writes().put(local.caller(), slot, object.withLater(later), body);
  }
}
