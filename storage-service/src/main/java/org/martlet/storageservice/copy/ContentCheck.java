package org.martlet.storageservice.copy;

import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Attributes;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.copy.Comparison.Kind;
import org.martlet.storageservice.copy.Placing.Placed;
import org.martlet.storageservice.object.Found;

/// Compares what clients get of a version on both sides: size and ETag by a plain HEAD, and then
/// bytes. It knows nothing of how a copy is made, so it cannot repeat a mistake of that.
///
/// @param stored the version at the source
/// @param here the attributes of its copy
record ContentCheck(ClusterName local, Placed placed, SourceVersion stored, Headers here) {
  /// Looks for each part or segment of a copy.
  static Comparison ofParts(ClusterName local, Placed placed, Headers here)
      throws SourceFault, InterruptedException {
    if (!here.contains(Attributes.SLO_FLAG)) {
      return Comparison.EQUAL;
    }
    StoredSegments segments = StoredSegments.of(local, placed);
    List<StoredSegments.Named> lacking = segments.lacking();
    ContentCounts counts = ContentCounts.ofParts(segments.all().size());
    if (lacking.isEmpty()) {
      return Comparison.EQUAL.with(counts);
    }
    Comparison result =
        Attributes.isMadeOfParts(here)
            ? new Comparison(
                Kind.MISSING,
                "It lacks %d of its %d parts. Copy it again."
                    .formatted(lacking.size(), segments.all().size()))
            : new Referents(local).explain(lacking);
    return result.with(counts);
  }

  Comparison run(Depth depth) throws SourceFault, InterruptedException {
    if (depth == Depth.Fixed.RECORD && refers()) {
      return Comparison.EQUAL;
    }
    try {
      SourceVersion there =
          local.source().api() == Source.Api.S3
              ? stored
              : local.source().describe(plain(Optional.empty()));
      return compare(there, depth).with(ContentCounts.HEAD);
    } catch (SourceFault fault) {
      if (refers() && fault.kind() == SourceFault.Kind.NO_SUCH_KEY) {
        return Comparison.EQUAL.noting(
            "Some symlinks or dynamic large objects lead nowhere at the source. Only their own attributes were compared.");
      }
      // A link's target may be forbidden, or have changed; an old manifest may be nested.
      boolean mayBeRefused =
          here.contains(Attributes.SYMLINK_TARGET)
              || (SourceAttributes.isManifest(stored) && !placed.version().latest());
      if (mayBeRefused && fault.kind() == SourceFault.Kind.REFUSED) {
        return new Comparison(
            Kind.UNSERVED, "The source does not serve its content: " + fault.getMessage());
      }
      throw fault;
    }
  }

  /// With a version id, Swift follows neither a nested manifest nor every symlink.
  private ObjectRef plain(Optional<String> etag) {
    boolean isByName =
        (refers() || SourceAttributes.isManifest(stored)) && placed.version().latest();
    return (isByName ? ObjectRef.current(stored.bucket(), stored.name()) : stored.ref())
        .following(etag);
  }

  private boolean refers() {
    return here.contains(Attributes.SYMLINK_TARGET) || here.contains(Attributes.DLO_MANIFEST);
  }

  private Comparison compare(SourceVersion there, Depth depth)
      throws SourceFault, InterruptedException {
    Optional<Found> ours = local.served(local.path(), Optional.of(placed.id()));
    if (ours.isEmpty() || new Referents(local).areReadThrough(here)) {
      return explained(new Comparison(Kind.MISSING, "A HEAD does not find it here."));
    }
    Headers head = ours.get().attributes();
    // Neither side tells them for a dynamic large object with very many segments.
    boolean hasSize = there.size() >= 0 && head.contains("Content-Length");
    long size = ContainerInfo.number(head, "Content-Length");
    if (hasSize && size != there.size()) {
      return explained(
          new Comparison(
              Kind.DIFFERENT,
              "It differs in: size. It has %d bytes here, and %d at the source."
                  .formatted(size, there.size())));
    }
    boolean hasEtag = !hasSize || Conditions.unquoted(head.getOr("ETag", "")).equals(there.etag());
    if (!hasEtag && mustKeepEtag(there)) {
      return explained(new Comparison(Kind.DIFFERENT, "It differs in: etag."));
    }
    Comparison same =
        hasEtag
            ? Comparison.EQUAL
            : new Comparison(Kind.ALTERED, "Its ETag was no MD5, and is now that of its content.");
    ByteCheck bytes =
        new ByteCheck(local, placed.id(), plain(Optional.of(there.etag()).filter(any -> hasSize)));
    ContentCounts read =
        switch (depth) {
          case ByteSample sample ->
              isIn(sample) ? bytes.some(hasSize ? size : -1) : ContentCounts.ZERO;
          case Depth.Fixed fixed ->
              fixed == Depth.Fixed.ALL_BYTES ? bytes.all() : ContentCounts.ZERO;
        };
    return read.damaged() == 0
        ? same.with(read)
        : explained(
            new Comparison(
                    Kind.DIFFERENT,
                    "It differs in: bytes. Delete this version here, and upload it with a client.")
                .with(read));
  }

  private boolean mustKeepEtag(SourceVersion there) {
    return there.isJoined()
        || Attributes.isMadeOfParts(here)
        || (SourceAttributes.hasDigest(there)
            && !SourceAttributes.inventsEtags(local.source())
            && !SourceChecksums.of(there).coverOneBody());
  }

  private Comparison explained(Comparison difference) throws SourceFault, InterruptedException {
    return refers() ? new Referents(local).explain(here, difference) : difference;
  }

  private boolean isIn(ByteSample sample) throws InterruptedException {
    return sample.has(
        local.path(), placed.version(), stored, local.record(placed.id()).attributes());
  }
}
