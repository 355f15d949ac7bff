package org.martlet.storageservice.copy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.copy.Placing.Placed;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.large.ManifestEntry.Segment;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Reading;

/// The parts or segments that the manifest of a copy names.
///
/// - Bound: the manifest is in memory.
record StoredSegments(ClusterName local, List<Named> all) {
  private static final int MAX_MANIFEST = 32 << 20;
  private static final int AT_ONCE = 8;

  /// @param range its place in the large object
  record Named(ObjectPath path, Segment entry, ByteRange range) {
    boolean is(String etag, long size) {
      return entry.hash().equals(Conditions.unquoted(etag)) && entry.size() == size;
    }
  }

  /// @throws Failure `RIVAL` if the copy has just been replaced
  static StoredSegments of(ClusterName local, Placed placed) throws InterruptedException {
    Found manifest = open(local, placed.id());
    String own = local.path().account();
    String account =
        Attributes.isMadeOfParts(manifest.attributes()) ? UploadNames.account(own) : own;
    try (BlockingBody text = new BlockingBody(manifest.body())) {
      if (!manifest.head().data().equals(placed.held().clock())) {
        throw new Failure(Failure.Kind.RIVAL, "The object has just been replaced here.");
      }
      List<Named> all = new ArrayList<>();
      long start = 0;
      for (ManifestEntry entry : LargeObjects.entries(text.readAll(MAX_MANIFEST))) {
        if (entry instanceof Segment segment) {
          all.add(
              new Named(
                  ObjectPath.object(account, segment.container(), segment.object()),
                  segment,
                  new ByteRange(start, start + entry.length())));
        }
        start += entry.length();
      }
      return new StoredSegments(local, all);
    } catch (HttpFault e) {
      throw new Failure(Failure.Kind.UNAVAILABLE, "Its manifest cannot be read here.");
    }
  }

  private static Found open(ClusterName local, VersionId id) throws InterruptedException {
    try {
      return local
          .cluster()
          .writes()
          .read(local.caller(), local.path(), Reading.content().withVersion(id));
    } catch (Failure failure) {
      throw failure.kind() == Failure.Kind.MISSING
          ? new Failure(Failure.Kind.RIVAL, "The object has just been deleted here.")
          : failure;
    }
  }

  /// Those that are missing here, or have another ETag or size. It asks for each.
  List<Named> lacking() throws InterruptedException {
    return FewAtOnce.found(all, AT_ONCE, one -> isHere(one) ? Optional.empty() : Optional.of(one));
  }

  private boolean isHere(Named one) throws InterruptedException {
    return local
        .served(one.path, Optional.empty())
        .map(Found::attributes)
        .filter(
            head -> one.is(head.getOr("ETag", ""), ContainerInfo.number(head, "Content-Length")))
        .isPresent();
  }
}
