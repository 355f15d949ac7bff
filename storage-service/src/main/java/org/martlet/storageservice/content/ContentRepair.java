package org.martlet.storageservice.content;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.object.ForeignWrites;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.seal.Encryption;

/// Stores the lost bytes of a version whose own record is sound, as another store sends them. The
/// version keeps its id, clocks, tags and locks, and bytes with another MD5 are refused.
///
/// A *piece* is a part of a multipart object, by its position from 1, or else [#BODY].
///
/// - Source: `docs/adr/0086-an-object-is-all-of-its-bytes.md`.
/// - Errors: a [Failure]. It checks no right.
/// - Threads: any; blocks.
///
/// @param unmetered below quotas, since a manifest counts its parts already
public record ContentRepair(
    StorageCluster cluster,
    ObjectAccess access,
    ForeignWrites versions,
    Objects unmetered,
    SharedMemory heap) {
  /// The piece of an object that has no parts: its erasure-coded body.
  public static final int BODY = 0;

  private static final int MAX_MANIFEST = 32 << 20;

  /// The text of a manifest takes so many times its length while it is parsed.
  private static final int PARSED = 4;

  /// The damage outside the record of a version. It costs nothing if the record has all the bytes.
  ///
  /// @param head as [ForeignWrites#look] shows it
  /// @throws Failure `UNAVAILABLE` if the devices that could tell are away
  public Optional<Kind> damage(Caller caller, ObjectPath path, ObjectHead head)
      throws InterruptedException {
    if (!head.isLive()
        || Stream.of(Attributes.CODED, Attributes.SLO_FLAG, Attributes.DLO_MANIFEST)
            .noneMatch(head.attributes()::contains)) {
      return Optional.empty();
    }
    var address = new VersionAddress(path, access.containerOf(path).policy(), head.version());
    ReadabilityCheck check = check(caller);
    Optional<Kind> trouble = check.of(address);
    if (trouble.equals(Optional.of(Kind.UNCHECKED)) && !check.hasSkippedPieces()) {
      throw Failure.unavailable("too few devices tell whether the version has all its bytes");
    }
    return trouble.filter(Kind::isDamage);
  }

  /// Whether a version has parts or fragments, which belong to it alone.
  public boolean ownsBytes(ObjectHead head) {
    return Attributes.isMadeOfParts(head.attributes())
        || head.attributes().contains(Attributes.CODED);
  }

  /// The pieces that [#store] can mend, in order. Segments are objects of their own.
  public List<Integer> lostPieces(Caller caller, ObjectPath path, ObjectHead head)
      throws InterruptedException {
    Kind damage = damage(caller, path, head).orElse(null);
    if (damage != Kind.PART_LOST) {
      return damage == Kind.FRAGMENTS_LOST ? List.of(BODY) : List.of();
    }
    try (SharedMemory.Part memory = memory(path)) {
      List<VersionAddress> parts =
          Lists.transform(parts(open(caller, path, head), memory), part -> address(path, part));
      Set<VersionAddress> lost =
          Maps.filterValues(check(caller).of(parts), Kind::isDamage).keySet();
      return IntStream.rangeClosed(1, parts.size())
          .filter(number -> lost.contains(parts.get(number - 1)))
          .boxed()
          .toList();
    }
  }

  /// Stores a piece again, unless it can be read.
  ///
  /// @param bytes are closed in any case
  public void store(Caller caller, ObjectPath path, ObjectHead head, int piece, Body bytes)
      throws InterruptedException {
    try (bytes) {
      if (piece == BODY) {
        if (damage(caller, path, head).equals(Optional.of(Kind.FRAGMENTS_LOST))) {
          versions.rewrite(caller, path, head, bytes);
        }
        return;
      }
      Found manifest = open(caller, path, head);
      ManifestEntry.Segment part = part(manifest, piece);
      if (check(caller).of(address(path, part)).filter(Kind::isDamage).isPresent()) {
        storePart(caller, manifest, part, bytes);
      }
    }
  }

  /// Stores a part under the name that the manifest has for it.
  ///
  /// @param whole the multipart object, in plaintext
  public void storePart(Caller caller, Found whole, ManifestEntry.Segment part, Body bytes)
      throws InterruptedException {
    Headers attributes = Headers.of("Content-Type", part.contentType());
    Optional.ofNullable(whole.attributes().get(Attributes.STORAGE_CLASS))
        .ifPresent(name -> attributes.set(Attributes.STORAGE_CLASS, name));
    NewObject object =
        new NewObject(attributes, Optional.of(part.hash()))
            .encrypted(whole.isEncrypted() ? whole.encryption() : Encryption.BY_DEFAULT)
            .inScopeOf(whole.path());
    unmetered.write(new FollowUp(caller), address(whole.path(), part).path(), object, bytes);
  }

  private Found open(Caller caller, ObjectPath path, ObjectHead head) throws InterruptedException {
    return versions.read(caller, path, Reading.content().withVersion(head.version()));
  }

  private ManifestEntry.Segment part(Found manifest, int number) {
    try (SharedMemory.Part memory = memory(manifest.path())) {
      List<ManifestEntry.Segment> parts = parts(manifest, memory);
      if (number < 1 || number > parts.size()) {
        throw new Failure(Failure.Kind.INVALID, "The version has no part " + number + ".");
      }
      return parts.get(number - 1);
    }
  }

  private SharedMemory.Part memory(ObjectPath path) {
    return heap.part(Payer.writersOf(path.account()));
  }

  /// None unless it is the manifest of a multipart object.
  private static List<ManifestEntry.Segment> parts(Found manifest, SharedMemory.Part memory) {
    try (BlockingBody text = new BlockingBody(manifest.body())) {
      if (!memory.take(PARSED * Math.max(0, manifest.body().length()))) {
        throw new Failure(
            Failure.Kind.RIVAL, "There is no memory for the manifest now. Try again.");
      }
      return Attributes.isMadeOfParts(manifest.attributes())
          ? LargeObjects.entries(text.readAll(MAX_MANIFEST)).stream()
              .map(ManifestEntry.Segment.class::cast)
              .toList()
          : List.of();
    } catch (HttpFault e) {
      throw Failure.unavailable("the manifest broke off", e);
    }
  }

  private static VersionAddress address(ObjectPath whole, ManifestEntry.Segment part) {
    return VersionAddress.ofPart(
        ObjectPath.object(UploadNames.account(whole.account()), part.container(), part.object()));
  }

  private ReadabilityCheck check(Caller caller) {
    return ReadabilityCheck.forRequest(cluster, caller, cluster.config().nodeTimeout());
  }
}
