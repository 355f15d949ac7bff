package org.martlet.storageservice.copy;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.Md5;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.remote.Download;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Source;
import org.martlet.remote.SourceAcl;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourcePart;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.DigestFailure;
import org.martlet.storageservice.container.EndedUploadFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.Manifest;
import org.martlet.storageservice.object.ForeignWrites.Slot;
import org.martlet.storageservice.object.ObjectAcls;
import org.martlet.storageservice.object.Objects.NewObject;

/// Fetches one version from its source, and stores it.
final class BodyCopy {
  /// Twice what Swift accepts by default; the stored form is longer than the one that was sent.
  private static final int MAX_MANIFEST = 16 << 20;

  private static final String ALTERED =
      "Some objects have arrived altered. Later runs pass over them, and 'martlet import verify' names them.";

  private final ClusterName local;
  private final Source source;
  private final ListedVersion listed;
  private final Slot slot;
  private final LargeObjects.Writer writer;
  private final Set<String> lost = new HashSet<>();

  /// @param writer stores the record in the slot
  BodyCopy(ClusterName local, ListedVersion listed, Slot slot, LargeObjects.Writer writer) {
    this.local = local;
    this.source = local.source();
    this.listed = listed;
    this.slot = slot;
    this.writer = writer;
  }

  Copied run() throws SourceFault, InterruptedException {
    ObjectRef ref = listed.in(local.of().bucket());
    try {
      if (!PartsCopy.isNeededFor(listed.etag())) {
        Optional<Copied> whole = whole(ref);
        if (whole.isPresent()) {
          return whole.get();
        }
      }
      return inParts(source.describe(ref));
    } catch (EndedUploadFailure ended) {
      throw new Failure(Failure.Kind.RIVAL, "The upload of the copy was aborted.");
    } catch (Failure failure) {
      throw failure instanceof KeyFailure key && key.reason() == KeyFailure.Reason.NOT_CONFIGURED
          ? Protections.noKey()
          : Transfers.inTermsOfSource(failure);
    }
  }

  /// Empty if it must come in parts. In place of an invented ETag, two equal reads prove the bytes.
  private Optional<Copied> whole(ObjectRef ref) throws SourceFault, InterruptedException {
    SourceVersion version;
    try (Download download = source.open(ref, Optional.empty())) {
      version = download.version();
      boolean needsEtag =
          SourceAttributes.hasDigest(version) && !SourceChecksums.of(version).coverOneBody();
      try {
        return version.isJoined()
            ? Optional.empty()
            : Optional.of(whole(download, Optional.of(version.etag()).filter(any -> needsEtag)));
      } catch (DigestFailure wrong) {
        if (!SourceAttributes.inventsEtags(source)) {
          throw wrong;
        }
      }
    }
    String md5 = Transfers.md5(source, version, new ByteRange(0, version.size()));
    try (Download download = source.open(ref, Optional.empty())) {
      return Optional.of(whole(download, Optional.of(md5)));
    }
  }

  private Copied whole(Download download, Optional<String> md5)
      throws SourceFault, InterruptedException {
    SourceVersion version = download.version();
    Headers attributes = attributes(version);
    if (SourceAttributes.isManifest(version)) {
      LargeObjects.write(manifest(download), new NewObject(attributes, Optional.empty()), writer);
      return copied(version, true);
    }
    SourceChecksums checksums = SourceChecksums.of(version);
    var checked = new CheckedBody(version.size(), checksums.algorithms());
    NewObject object =
        new NewObject(
                attributes,
                md5,
                () -> {
                  checksums.mustMatch(checked);
                  return new Headers();
                })
            .encrypted(new Protections(local, version).encryption());
    boolean hasMd5 =
        writer.write(object, checked.watching(download.body())).etag().equals(version.etag());
    if (!hasMd5) {
      lost.add(ALTERED);
    }
    return copied(version, hasMd5 || checksums.coverOneBody());
  }

  private Copied copied(SourceVersion version, boolean isProved) {
    return Copied.one(version.size(), lost)
        .with(isProved ? ContentCounts.ZERO : ContentCounts.UNCHECKED);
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
      throw Transfers.brokenOff(e);
    }
  }

  private Copied inParts(SourceVersion version) throws SourceFault, InterruptedException {
    Headers attributes = attributes(version);
    List<SourcePart> parts = source.parts(version);
    if (parts.isEmpty() && !version.isJoined()) {
      lost.add("The source does not tell the sizes of parts, so they differ here.");
    }
    boolean isProved =
        new PartsCopy(local.cluster().uploads(), local.caller(), source, slot.path())
            .run(
                version,
                parts,
                new Protections(local, version).encryption(),
                (manifest, text) -> {
                  Headers all = manifest.attributes().copy();
                  attributes.forEach(all::set);
                  return writer.write(manifest.with(all, manifest.etag()), text);
                });
    return copied(version, isProved);
  }

  private Headers attributes(SourceVersion version) throws SourceFault, InterruptedException {
    Optional<SourceAcl> acl = SourceAttributes.aclInForce(source, version);
    if (!new Losses(local, version, acl).sentences(StoragePolicy.STANDARD).isEmpty()) {
      lost.add(ALTERED);
    }
    Headers attributes = local.translate(version, acl);
    local.allowAcl(ObjectAcls.in(attributes));
    return attributes.set(
        slot.isVersion() ? Attributes.FOREIGN_ID : Attributes.FOREIGN_ETAG,
        SourceClocks.origin(listed));
  }
}
