package org.martlet.background.segments;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.martlet.background.backend.Majorities;
import org.martlet.background.segments.PartStore.Part;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.Ledger.Holder;
import org.martlet.clusterclient.parts.Ledger.Open;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.clusterclient.parts.PartList;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;

/// Frees what one upload no longer needs, in two steps. The time of grace must lie between them, so
/// that every request which still uses the parts has taken a hold.
///
/// It acts only on what it has seen, never on what is absent: a record counts as gone when a
/// majority shows a later one. No clock decides about a removal. Each step can be repeated, cut
/// off, or run by several at once.
///
/// - Source: `docs/internals/part-removal.md`.
/// - Threads: any; blocks.
final class PartRelease {
  /// A manifest that has not arrived after this time is not waited for. It keeps its parts all the
  /// same.
  static final Duration LONGEST_WRITE = Duration.ofHours(1);

  private final Ledgers ledgers;
  private final PartStore store;
  private final InstantSource clock;

  PartRelease(Ledgers ledgers, PartStore store, InstantSource clock) {
    this.ledgers = ledgers;
    this.store = store;
    this.clock = clock;
  }

  /// The result of the first step.
  ///
  /// @param fixed the ledger that justifies a removal; empty if there is nothing to remove
  /// @param bytes of the parts that go, if all do
  /// @param awaitsWriter whether to judge again later: a manifest has yet to arrive. If a later
  ///     record comes first, no device writes a note
  record Verdict(Optional<Ledger> fixed, long bytes, boolean awaitsWriter) {
    static final Verdict NOTHING = new Verdict(Optional.empty(), 0, false);
  }

  /// The first step: brings the ledger up to date.
  ///
  /// @param noted a record whose end a device has noted
  Verdict judge(LedgerMark mark, Ledger.Name noted) throws ReplicaFault {
    Ledger seen = look(mark);
    if (seen == Ledger.Final.CLOSED) {
      return store.list(mark, "").isEmpty()
          ? Verdict.NOTHING
          : verdict(mark, fix(mark, it -> it), List.of());
    }
    if (!(seen instanceof Open open)) {
      leaveToScan(mark, seen, noted);
      return Verdict.NOTHING;
    }
    Optional<PartStore.Shown> record =
        open.upload().isEmpty()
            ? Optional.empty()
            : Optional.of(store.show(open.upload().get(), VersionId.NULL));
    List<Holder> gone = new ArrayList<>();
    List<Holder> arrived = new ArrayList<>();
    for (Holder holder : open.holders()) {
      Timestamp at = holder.written().at();
      PartStore.Shown shown = store.show(holder.name(), holder.written().version());
      if (shown.written().isAfter(at) && !shown.upload().equals(Optional.of(mark.upload()))) {
        gone.add(holder);
      } else if (!at.isAfter(shown.written())) {
        arrived.add(holder);
      }
    }
    boolean hasEnded = record.map(shown -> isDeleted(shown, arrived)).orElse(true);
    if (open.without(gone, hasEnded).equals(open) && !hasLeftovers(mark, open)) {
      return new Verdict(Optional.empty(), 0, awaitsWriter(open, arrived));
    }
    return verdict(mark, fix(mark, ledger -> ledger.without(gone, hasEnded)), arrived);
  }

  /// Only the scan closes a ledger that is abandoned, or is created after the end of its upload,
  /// and it finds ledgers by their parts. If the noted record is forgotten, so was the ledger.
  private void leaveToScan(LedgerMark mark, Ledger seen, Ledger.Name noted) throws ReplicaFault {
    boolean mayExist =
        seen == Ledger.Final.ABANDONED
            || (UploadNames.containerOfUploads(noted.path()).isPresent()
                && store.show(noted, VersionId.NULL).written().isAfter(Timestamp.ZERO));
    if (mayExist && store.list(mark, "").isEmpty()) {
      store.addPlaceholder(mark);
    }
  }

  private Ledger look(LedgerMark mark) throws ReplicaFault {
    return Majorities.about(LedgerMark.ledgerOf(mark.upload()), () -> ledgers.look(mark));
  }

  private Ledger fix(LedgerMark mark, UnaryOperator<Ledger> change) throws ReplicaFault {
    return Majorities.about(LedgerMark.ledgerOf(mark.upload()), () -> ledgers.change(mark, change));
  }

  private Verdict verdict(LedgerMark mark, Ledger fixed, List<Holder> arrived) throws ReplicaFault {
    if (fixed instanceof Open open) {
      return new Verdict(
          hasLeftovers(mark, open) ? Optional.of(fixed) : Optional.empty(),
          0,
          awaitsWriter(open, arrived));
    }
    return fixed == Ledger.Final.CLOSED
        ? new Verdict(Optional.of(fixed), count(mark).bytes, false)
        : Verdict.NOTHING;
  }

  /// A remover that is a week late finds no tombstone of the upload any more. Then a manifest that
  /// was stored long ago shows its end. That holder stays, so absence closes no ledger.
  private boolean isDeleted(PartStore.Shown upload, List<Holder> arrived) {
    return !upload.isLive()
        && (upload.written().isAfter(Timestamp.ZERO)
            || arrived.stream().anyMatch(holder -> !isRecent(holder, clock)));
  }

  private boolean awaitsWriter(Open ledger, List<Holder> arrived) {
    return ledger.upload().isEmpty()
        && ledger.holders().stream()
            .filter(holder -> !arrived.contains(holder))
            .anyMatch(holder -> isRecent(holder, clock));
  }

  /// Whether a holder's manifest is still waited for, if it has not arrived.
  static boolean isRecent(Holder holder, InstantSource clock) {
    Duration age = Duration.between(holder.entered().toInstant(), clock.instant()).abs();
    return age.compareTo(LONGEST_WRITE) < 0;
  }

  /// Whether an upload that has ended still has records of parts, or attempts that do not count.
  private boolean hasLeftovers(LedgerMark mark, Open ledger) throws ReplicaFault {
    if (ledger.upload().isPresent()) {
      return false;
    }
    Count count = count(mark);
    return count.records > 0 || hasSpareAttempts(count, ledger);
  }

  private static boolean hasSpareAttempts(Count count, Open ledger) {
    return ledger.list().count().stream().anyMatch(needed -> count.attempts > needed);
  }

  private record Count(long attempts, long records, long bytes) {}

  private Count count(LedgerMark mark) throws ReplicaFault {
    long attempts = 0;
    long all = 0;
    long bytes = 0;
    for (List<Part> page = store.list(mark, "");
        !page.isEmpty();
        page = store.list(mark, page.getLast().name())) {
      attempts += page.stream().filter(part -> isAttempt(mark, part)).count();
      all += page.size();
      bytes += page.stream().mapToLong(Part::bytes).sum();
    }
    return new Count(attempts, all - attempts, bytes);
  }

  private static boolean isAttempt(LedgerMark mark, Part part) {
    return part.name().startsWith(UploadNames.attempts(mark.upload()));
  }

  /// The result of the second step.
  sealed interface Freed {
    record Removed(long objects) implements Freed {}

    /// A request may still use the parts.
    record Held() implements Freed {}

    /// This object uses parts that the ledger has given up. All are left to the scan.
    record Contradicted(ObjectPath object) implements Freed {}
  }

  /// The second step: removes what neither the ledger nor a manifest needs.
  ///
  /// @param fixed of a [Verdict]
  /// @param names where manifests of the upload may be
  Freed free(LedgerMark mark, Ledger fixed, Set<Ledger.Name> names) throws ReplicaFault {
    if (store.holds(mark.upload()) != PartHolds.State.FREE) {
      return new Freed.Held();
    }
    Optional<Set<String>> needed =
        fixed instanceof Open open ? needed(mark, open) : Optional.of(Set.of());
    if (needed.isEmpty()) {
      return remove(mark, part -> isAttempt(mark, part));
    }
    for (Ledger.Name name : names) {
      if (usesMore(name, mark, needed.get())) {
        fix(mark, Ledger::overruled);
        return new Freed.Contradicted(name.path());
      }
    }
    // A rename overrules the ledger before it takes an unknown manifest away from these names.
    return look(mark) == Ledger.Final.ABANDONED
        ? new Freed.Removed(0)
        : remove(mark, part -> needed.get().contains(part.name()));
  }

  private boolean usesMore(Ledger.Name name, LedgerMark mark, Set<String> needed)
      throws ReplicaFault {
    for (Ledger.Written manifest : store.manifests(name, mark.upload())) {
      // By now, the manifest of another upload may be in its place.
      if (needed.isEmpty()
          || store.named(name, manifest).stream()
              .anyMatch(
                  part ->
                      UploadNames.uploadOfPart(part).equals(mark.upload())
                          && !needed.contains(part))) {
        return true;
      }
    }
    return false;
  }

  private Freed remove(LedgerMark mark, Predicate<Part> isNeeded) throws ReplicaFault {
    long removed = 0;
    for (List<Part> page = store.list(mark, "");
        !page.isEmpty();
        page = store.list(mark, page.getLast().name())) {
      List<Part> garbage = page.stream().filter(isNeeded.negate()).toList();
      store.remove(mark, garbage);
      removed += garbage.size();
    }
    return new Freed.Removed(removed);
  }

  /// The attempts that a manifest with the ledger's fingerprint names; empty if all must stay.
  private Optional<Set<String>> needed(LedgerMark mark, Open ledger) throws ReplicaFault {
    if (hasSpareAttempts(count(mark), ledger)) {
      for (Holder holder : ledger.holders()) {
        Set<String> named = store.named(holder.name(), holder.written());
        if (PartList.of(named).equals(ledger.list())) {
          return Optional.of(named);
        }
      }
    }
    return Optional.empty();
  }
}
