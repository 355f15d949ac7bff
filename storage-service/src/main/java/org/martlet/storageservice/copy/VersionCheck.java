package org.martlet.storageservice.copy;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Versioning;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.storageservice.copy.Comparison.Kind;
import org.martlet.storageservice.copy.LocalName.Held;
import org.martlet.storageservice.copy.Placing.Placed;
import org.martlet.storageservice.object.ContainerVersioning;

/// Compares one version of a source with what is in its place here.
record VersionCheck(ClusterName local, Placed placed, Depth depth) {
  Comparison run() throws SourceFault, InterruptedException {
    Held held = placed.held();
    if (held.isOfClient() && !held.isCopy()) {
      return placed.id().isNull() ? hiddenBy(held) : Comparison.CHANGED_HERE;
    }
    Headers here = held.isCopy() ? local.attributes(placed.id()) : new Headers();
    Comparison parts =
        depth == Depth.Fixed.RECORD ? Comparison.EQUAL : ContentCheck.ofParts(local, placed, here);
    if (parts.kind() == Kind.EQUAL
        && depth != Depth.Fixed.RECORD
        && !here.isEmpty()
        && !local.lostPieces(placed.id()).isEmpty()) {
      return new Comparison(Kind.MISSING, "It has lost its fragments here. Copy it again.");
    }
    return parts.kind() == Kind.EQUAL ? parts.then(() -> withSource(here)) : parts;
  }

  private Comparison withSource(Headers here) throws SourceFault, InterruptedException {
    try {
      return placed.held().isTouched() && !placed.isPresent() ? outdated(here) : compare(here);
    } catch (SourceFault fault) {
      return switch (fault.kind()) {
        case NO_SUCH_KEY ->
            isWithheld()
                ? new Comparison(
                    local.source().api() == Source.Api.SWIFT ? Kind.UNSERVED : Kind.MISSING,
                    "The source lists it, but does not serve it: " + fault.getMessage())
                : new Comparison(Kind.EQUAL, "It is no longer at the source.");
        case CHANGED -> replaced();
        case UNREADABLE ->
            new Comparison(
                placed.isPresent() ? Kind.DIFFERENT : Kind.MISSING,
                String.valueOf(fault.getMessage()));
        case NO_SUCH_BUCKET, REFUSED, NOT_UNDERSTOOD, UNAVAILABLE -> throw fault;
      };
    }
  }

  /// A damaged store, or a reverse proxy that rewrites paths, answers 404 for what it still lists.
  /// In Swift that is usual after an expiry.
  private boolean isWithheld() throws SourceFault {
    if (placed.isPresent()) {
      return false;
    }
    ListedVersion listed = placed.version();
    for (var next = Optional.of(VersionMarker.START); next.isPresent(); ) {
      VersionPage page =
          local
              .source()
              .versionsOf(local.of().bucket(), listed.name(), next.get(), Source.MAX_PAGE);
      if (page.versions().stream().anyMatch(now -> now.id().equals(listed.id()))) {
        return true;
      }
      next = page.next();
    }
    return false;
  }

  private static Comparison replaced() {
    return new Comparison(Kind.DIFFERENT, "The source has replaced it. Copy it again.");
  }

  /// A client has set metadata, tags or locks on a body that the source has replaced.
  private Comparison outdated(Headers here) throws SourceFault {
    return CopyRepair.isEmpty(here)
            && !placed.version().deleteMarker()
            && CopyRepair.hasJoinedContent(describe())
        ? new Comparison(Kind.DIFFERENT, CopyRepair.CHANGED_SINCE)
        : new Comparison(
            Kind.CONFLICT,
            "The source has replaced it, and a client has changed its earlier copy here.");
  }

  /// A client's write, deletion or choice is in the place of the source's version.
  private Comparison hiddenBy(Held ours) {
    boolean isDeleted = ours.kind() != Held.Kind.BODY;
    if (isDeleted && placed.version().deleteMarker()) {
      return Comparison.EQUAL;
    }
    String change =
        isDeleted ? "It was deleted or has expired here" : "A client has replaced it here";
    return placed
            .version()
            .modified()
            .isAfter(Timestamp.max(ours.clock(), ours.chosenAt()).toInstant())
        ? new Comparison(Kind.CONFLICT, change + ", and the source has written it later.")
        : new Comparison(Kind.CHANGED_HERE, change + ".");
  }

  private SourceVersion describe() throws SourceFault {
    return local.source().describe(placed.version().in(local.of().bucket()));
  }

  private Comparison compare(Headers here) throws SourceFault, InterruptedException {
    ListedVersion listed = placed.version();
    // Also if it is missing here: Swift lists objects that have expired.
    Optional<SourceVersion> body =
        listed.deleteMarker() ? Optional.empty() : Optional.of(describe());
    if (!placed.isPresent()) {
      return placed.held().kind() == Held.Kind.NOTHING
          ? new Comparison(Kind.MISSING, "")
          : replaced();
    }
    if (body.isEmpty()) {
      return position();
    }
    SourceVersion version = body.get();
    return new AttributeCheck(local, placed, version, here)
        .run()
        .then(
            () ->
                AttributeCheck.hasSameSegments(version, here)
                    ? new ContentCheck(local, placed, version, here).run(depth)
                    : Comparison.EQUAL)
        .then(() -> placed.held().isTouched() ? Comparison.CHANGED_HERE : Comparison.EQUAL)
        .then(this::position);
  }

  /// Whether what is current at the source is current here.
  private Comparison position() throws InterruptedException {
    if (!placed.version().latest()
        || ContainerVersioning.of(local.container()) == Versioning.NEVER) {
      return Comparison.EQUAL;
    }
    Held current = local.current();
    boolean hasExpired =
        current.kind() == Held.Kind.MARKER && !current.isOfClient() && placed.held().isTouched();
    if (hasExpired || current.clock().equals(placed.held().clock())) {
      return Comparison.EQUAL;
    }
    if (current.isOfClient() || current.isChosenByClient()) {
      return hiddenBy(current);
    }
    return new Comparison(
        Kind.DIFFERENT,
        "It is current at the source, but not here. Delete the leftovers above it by their version ids. 'martlet import run --remove-leftovers' does that, unless the report says why they stay.");
  }
}
