package org.martlet.storageservice.large;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ObjectVisibility;
import org.martlet.storageservice.object.Encrypter;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.InPlaceEncrypter;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Reference;
import org.martlet.storageservice.seal.Encryption;

/// Encrypts a version with its content: a manifest comes after its parts or segments, and notes
/// what they have. After a rename, even the parts of an upload lie with another bucket.
///
/// @param objects follows symlinks, and shows manifests as they are stored
public record ContentEncrypter(
    InPlaceEncrypter records, Objects objects, DynamicLargeObjects dynamic, TimestampSource clock)
    implements Encrypter {
  private static final Reading LOOK = Reading.head().withoutKeys().asStored(Reference.MANIFEST);

  /// Twice as deep as large objects can be read.
  private static final int MAX_DEPTH = 20;

  private static final int MAX_MANIFESTS = 100_000;

  @Override
  public Result encrypt(ObjectPath path, VersionId version, Work work) throws InterruptedException {
    return new Descent(UploadNames.bucketOf(path), work).encrypt(path, version, 0);
  }

  /// The cluster, for which objects exist also after they have expired.
  private record Everything(Instant at) implements Caller {
    @Override
    public String transactionId() {
      return TRANSACTION;
    }

    @Override
    public void must(Effect effect, ContainerInfo container) {}

    @Override
    public ObjectVisibility visibility() {
      return ObjectVisibility.OUTDATED;
    }

    @Override
    public void concerns(int policyIndex) {}
  }

  /// The way down from one version.
  private final class Descent {
    private final ObjectPath bucket;
    private final Work work;
    private final Caller caller = new Everything(clock.next().toInstant());

    /// Manifests may name each other.
    private final Set<ObjectPath> manifests = new HashSet<>();

    Descent(ObjectPath bucket, Work work) {
      this.bucket = bucket;
      this.work = work;
    }

    Result encrypt(ObjectPath path, VersionId version, int depth) throws InterruptedException {
      return records.encrypt(
          path, version, bucket, stored -> segments(path, version, stored, depth), work.budget());
    }

    private Optional<String> segments(ObjectPath path, VersionId version, Headers stored, int depth)
        throws InterruptedException {
      // The record of an open upload names its parts as a dynamic large object does.
      if (!ContentStorage.isManifest(stored) || UploadNames.ownerOf(path.account()).isPresent()) {
        return Optional.empty();
      }
      manifests.add(path);
      if (depth > MAX_DEPTH || manifests.size() > MAX_MANIFESTS) {
        throw new Failure(Failure.Kind.CONFLICT, "It nests too many large objects.");
      }
      if (stored.contains(Attributes.SLO_FLAG)) {
        return named(path, version, depth);
      }
      Optional<DynamicLargeObjects.Prefix> prefix = DynamicLargeObjects.Prefix.of(path, stored);
      if (prefix.isPresent() && !work.coversAccount()) {
        listed(dynamic.listing(caller, prefix.get()), depth);
      }
      return Optional.empty();
    }

    private Optional<String> named(ObjectPath path, VersionId version, int depth)
        throws InterruptedException {
      Found manifest = objects.read(caller, path, LOOK.withBody(true).withVersion(version));
      if (!StaticLargeObjects.isManifest(manifest)
          || manifest.encryption() instanceof Encryption.Customer) {
        manifest.discard();
        return Optional.empty();
      }
      List<ContentStorage> all = new ArrayList<>();
      for (ObjectPath name : ManifestNames.pathsIn(manifest)) {
        segment(name, depth).ifPresent(all::add);
      }
      Optional<String> shown = ContentStorage.text(ContentStorage.encryptionOf(manifest));
      return all.stream()
          .reduce(ContentStorage::and)
          .flatMap(storage -> ContentStorage.text(storage.encryption()))
          .filter(text -> !shown.equals(Optional.of(text)));
    }

    private void listed(SegmentListing listing, int depth) throws InterruptedException {
      List<SegmentListing.Row> rows = new ArrayList<>();
      for (String marker = ""; ; marker = String.valueOf(rows.getLast().path().object())) {
        rows.clear();
        pay();
        try {
          listing.page(marker, rows::add);
        } catch (Failure failure) {
          if (failure.kind() != Failure.Kind.MISSING) {
            throw failure;
          }
        }
        for (SegmentListing.Row row : rows) {
          if (row.key().isEmpty() || row.refers()) {
            segment(row.path(), depth);
          }
        }
        if (rows.size() < listing.limit()) {
          return;
        }
      }
    }

    /// @return empty if it is missing
    private Optional<ContentStorage> segment(ObjectPath name, int depth)
        throws InterruptedException {
      Optional<Found> found = look(name);
      if (found.isEmpty()
          || manifests.contains(found.get().path())
          || !(ContentStorage.encryptionOf(found.get()) instanceof Encryption.None)) {
        return found.map(ContentStorage::of);
      }
      ObjectPath path = found.get().path();
      if (!path.account().equals(name.account())) {
        throw new Failure(
            Failure.Kind.CONFLICT,
            "Its segment "
                + name
                + " leads to "
                + path
                + ", which is not encrypted. Encrypt that account first.");
      }
      if (encrypt(path, found.get().head().version(), depth + 1) == Result.ENCRYPTED_NOW) {
        Headers attributes = found.get().attributes();
        work.segments()
            .accept(
                attributes.contains(Attributes.SLO_FLAG)
                    ? 0
                    : ContainerInfo.number(attributes, "Content-Length"));
      }
      return look(name).map(ContentStorage::of);
    }

    private Optional<Found> look(ObjectPath path) throws InterruptedException {
      pay();
      try {
        Found found = objects.read(caller, path, LOOK);
        found.discard();
        return Optional.of(found);
      } catch (Failure failure) {
        if (failure.kind() == Failure.Kind.MISSING) {
          return Optional.empty();
        }
        throw failure;
      }
    }

    private void pay() throws InterruptedException {
      try {
        work.budget().takeRequest();
      } catch (ReplicaFault stopped) {
        throw new InterruptedException();
      }
    }
  }
}
