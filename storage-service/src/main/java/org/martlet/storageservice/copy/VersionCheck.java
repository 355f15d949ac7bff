package org.martlet.storageservice.copy;

import java.util.Optional;
import org.martlet.common.http.Headers;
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
      return Comparison.CHANGED_HERE;
    }
    Headers here = held.isCopy() ? local.attributes(placed.id()) : new Headers();
    return depth == Depth.Fixed.RECORD
        ? withSource(here)
        : ContentCheck.ofParts(local, placed, here).then(() -> withSource(here));
  }

  private Comparison withSource(Headers here) throws SourceFault, InterruptedException {
    try {
      return placed.held().isTouched() ? compareTouched(here) : compare(here);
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
        case NO_SUCH_BUCKET, REFUSED, UNAVAILABLE -> throw fault;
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

  /// A client has set its metadata, tags or locks. Its content must still be the source's.
  private Comparison compareTouched(Headers here) throws SourceFault, InterruptedException {
    if (new RegisterCopy(local, placed).lacksLock()) {
      return new Comparison(Kind.DIFFERENT, "The source has a stronger lock. Copy it again.");
    }
    if (depth == Depth.Fixed.RECORD) {
      return Comparison.CHANGED_HERE;
    }
    if (!placed.isPresent()) {
      return CopyRepair.isEmpty(here) && CopyRepair.hasJoinedContent(describe())
          ? new Comparison(Kind.DIFFERENT, CopyRepair.CHANGED_SINCE)
          : Comparison.CHANGED_HERE;
    }
    SourceVersion version = describe();
    return AttributeCheck.hasSameSegments(version, here)
        ? content(version, here).then(() -> Comparison.CHANGED_HERE)
        : Comparison.CHANGED_HERE;
  }

  private SourceVersion describe() throws SourceFault {
    return local.source().describe(placed.version().in(local.of().bucket()));
  }

  private Comparison content(SourceVersion version, Headers here)
      throws SourceFault, InterruptedException {
    return new ContentCheck(local, placed, version, here).run(depth);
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
    return body.isEmpty()
        ? position()
        : new AttributeCheck(local, listed, body.get(), here)
            .run()
            .then(() -> content(body.get(), here))
            .then(this::position);
  }

  private Comparison position() throws InterruptedException {
    return placed.version().latest() && isBehindAnotherCopy()
        ? new Comparison(
            Kind.DIFFERENT,
            "It is current at the source, but not here. Remove the versions that the source has removed.")
        : Comparison.EQUAL;
  }

  private boolean isBehindAnotherCopy() throws InterruptedException {
    if (ContainerVersioning.of(local.container()) == Versioning.NEVER) {
      return false;
    }
    Held current = local.current();
    return !current.isOfClient()
        && current.chosenAt().ticks() == 0
        && !current.clock().equals(placed.held().clock());
  }
}
