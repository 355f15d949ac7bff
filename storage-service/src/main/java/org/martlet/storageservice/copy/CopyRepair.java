package org.martlet.storageservice.copy;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.Download;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.copy.Placing.Placed;
import org.martlet.storageservice.object.ForeignWrites;
import org.martlet.storageservice.object.ForeignWrites.Slot;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;

/// Brings the bytes of a copy that is here without them. Its id, date and locks stay, and so does
/// all that clients have set on it.
///
/// - Source: `docs/adr/0069-imports-keep-their-bytes.md`.
record CopyRepair(ClusterName local, Placed placed) {
  static final String CHANGED_SINCE =
      "It lacks its bytes, and the source has changed it since its copy. Upload it with a client, or delete it here.";

  /// @param isThorough whether to look for the parts that a ledger keeps, too
  Copied run(boolean isThorough) throws SourceFault, InterruptedException {
    if (!placed.held().isCopy()) {
      return Copied.NOTHING;
    }
    Headers here = local.attributes(placed.id());
    if (Attributes.isMadeOfParts(here)) {
      return isThorough || !here.contains(Attributes.UPLOAD_LEDGER) ? refill() : Copied.NOTHING;
    }
    if (isThorough && !local.lostPieces(placed.id()).isEmpty()) {
      return rewrite();
    }
    if (!placed.id().isNull() || !isEmpty(here) || !hasJoinedContent(describe())) {
      return Copied.NOTHING;
    }
    if (!placed.isPresent()) {
      throw new Failure(Failure.Kind.INVALID, CHANGED_SINCE);
    }
    return replace();
  }

  static boolean isEmpty(Headers here) {
    return here.getOr("Content-Length", "").equals("0");
  }

  static boolean hasJoinedContent(SourceVersion version) {
    return version.isJoined() && version.size() > 0;
  }

  private SourceVersion describe() throws SourceFault {
    return local.source().describe(placed.version().in(local.of().bucket()));
  }

  /// Stores missing parts under their old names. The manifest has the MD5 of each, and stays.
  private Copied refill() throws SourceFault, InterruptedException {
    StoredSegments parts = StoredSegments.of(local, placed);
    Set<StoredSegments.Named> lacking = new LinkedHashSet<>(parts.lacking());
    local.lostPieces(placed.id()).forEach(number -> lacking.add(parts.all().get(number - 1)));
    if (lacking.isEmpty()) {
      return Copied.NOTHING;
    }
    SourceVersion version = describe();
    Found whole =
        local
            .served(local.path(), Optional.of(placed.id()))
            .orElseThrow(() -> new Failure(Failure.Plain.RIVAL));
    if (!whole.attributes().getOr(Attributes.SLO_ETAG, "").equals(version.etag())) {
      throw new Failure(Failure.Kind.INVALID, CHANGED_SINCE);
    }
    try {
      Transfers.each(List.copyOf(lacking), part -> store(part, version, whole));
    } catch (Failure failure) {
      throw Transfers.inTermsOfSource(failure);
    }
    return Copied.one(lacking.stream().mapToLong(part -> part.range().length()).sum(), Set.of())
        .with(ContentCounts.REPAIRED);
  }

  private void store(StoredSegments.Named part, SourceVersion version, Found whole)
      throws SourceFault, InterruptedException {
    try (Download download = Transfers.open(local.source(), version, part.range())) {
      local
          .cluster()
          .repair()
          .storePart(new Importer(local.caller()), whole, part.entry(), download.body());
    }
  }

  /// Stores a body whose fragments are lost.
  private Copied rewrite() throws SourceFault, InterruptedException {
    if (!placed.isPresent()) {
      throw new Failure(Failure.Kind.INVALID, CHANGED_SINCE);
    }
    try (Download download =
        local.source().open(placed.version().in(local.of().bucket()), Optional.empty())) {
      local
          .cluster()
          .writes()
          .rewrite(local.caller(), local.path(), local.record(placed.id()), download.body());
      return Copied.one(download.version().size(), Set.of()).with(ContentCounts.REPAIRED);
    } catch (Failure failure) {
      throw Transfers.inTermsOfSource(failure);
    }
  }

  /// The new copy goes just above the empty one, and so below all writes and metadata of clients.
  private Copied replace() throws SourceFault, InterruptedException {
    Slot slot = at(ForeignClock.above(placed.clock(), placed.clock()));
    return new BodyCopy(local, placed.version(), slot, (object, body) -> put(slot, object, body))
        .run()
        .with(ContentCounts.REPAIRED);
  }

  /// Tags and ACLs belong to a body. The new one has them from the start, and then gets their
  /// clocks, which tell that a client has set them.
  private Stored put(Slot slot, NewObject object, Body body) throws InterruptedException {
    ObjectHead old = local.record(VersionId.NULL);
    List<Register> kept =
        Register.OF_CLIENTS.stream().filter(kind -> RegisterCopy.isSetByClient(old, kind)).toList();
    Headers attributes = object.attributes().copy();
    kept.forEach(kind -> attributes.set(kind.header(), old.register(kind)));
    ForeignWrites writes = local.cluster().writes();
    Stored stored = writes.put(local.caller(), slot, object.with(attributes, object.etag()), body);
    ObjectHead now = local.record(VersionId.NULL);
    if (now.data().equals(slot.clock())) {
      for (Register kind : kept) {
        writes.setAsOf(local.caller(), at(old.registerClock(kind)), now, kind, old.register(kind));
      }
    }
    return stored;
  }

  private Slot at(Timestamp clock) {
    return new Slot(local.path(), this::mustBeSameBucket, clock, false);
  }

  /// A repair adds no name, so it needs no open import.
  private void mustBeSameBucket(ContainerInfo bucket) {
    if (!BucketImport.floorOf(bucket).equals(local.of().floor())) {
      throw new Failure(Failure.Kind.CONFLICT, "The bucket has been replaced.");
    }
  }
}
