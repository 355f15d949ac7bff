package org.martlet.launcher.store.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What one write leaves under a name: a body, a delete marker, or the deletion of `null`.
public final class Version {
  public static final String NULL = "null";

  /// @param keeps whether it only hides the version
  public record Expiry(Instant at, boolean keeps) {
    public static final Expiry NEVER = new Expiry(Instant.MAX, true);

    @Override
    public String toString() {
      return at.equals(Instant.MAX) ? "never" : at + (keeps ? " hides" : " removes");
    }
  }

  /// The values with which a version may begin.
  public record Traits(
      Set<Instant> expiry, Set<Boolean> tagged, Set<Instant> retention, Set<String> note) {
    public static final Traits NONE =
        new Traits(Set.of(Instant.MAX), Set.of(false), Set.of(Instant.MIN), Set.of(""));
  }

  /// Whether a service may have made a change.
  enum Licence {
    NONE,
    /// All its requests have arrived, so the next read tells.
    UNTIL_READ,
    /// Like a client's write that has failed, it may still show.
    FOR_GOOD;

    Licence converged() {
      return this == FOR_GOOD ? UNTIL_READ : this;
    }

    Licence or(Licence other) {
      return compareTo(other) > 0 ? this : other;
    }
  }

  /// Null for a deletion.
  public final Content content;

  public final Register<Expiry> expiry;
  public final Register<Boolean> tagged;
  public final Register<Instant> retention;
  public final Register<Boolean> held = new Register<>(Set.of(false));

  /// A field of the user's metadata; empty for none.
  public final Register<String> note;

  final Attempt write;
  final List<Attempt> promotions = new ArrayList<>();
  final List<Attempt> removals = new ArrayList<>();

  /// Null while no response has told it.
  String id;

  /// From when it makes others noncurrent.
  Instant since;

  boolean wasRead;
  boolean wasMissed;

  /// A repair has come after its write.
  boolean hasSpread;

  /// Before that, a disk was lost.
  boolean hasMetLoss;

  /// An import has yet to bring it.
  boolean isAwaited;

  /// To remove it as a noncurrent version.
  Licence removable = Licence.NONE;

  /// A delete marker that may go if it hides nothing.
  boolean isDispensable;

  /// Of a service's deletion: the version that it ends, and the licence for that.
  Version hides;

  Licence written = Licence.NONE;

  /// Of the deletion in a rename: the version under the new name, which comes first.
  Version successor;

  Version(Content content, String id, Attempt write, Traits traits) {
    this.content = content;
    this.id = id;
    this.write = write;
    this.since = write.from;
    this.expiry =
        new Register<>(traits.expiry.stream().map(at -> new Expiry(at, !NULL.equals(id))).toList());
    this.note = new Register<>(traits.note);
    this.tagged = new Register<>(traits.tagged);
    this.retention = new Register<>(traits.retention);
  }

  /// What a rename keeps.
  public Traits traits() {
    return new Traits(
        expiry.possible().stream().map(Expiry::at).collect(Collectors.toSet()),
        tagged.possible(),
        retention.possible(),
        note.possible());
  }

  public boolean hasBody() {
    return content != null;
  }

  boolean isNull() {
    return NULL.equals(id);
  }

  boolean mayBeRemovedByClient() {
    return !removals.stream().allMatch(Attempt::isRefused);
  }

  /// The attempts that may have made it current, in their order.
  List<Attempt> ranks() {
    return Stream.concat(Stream.of(write), promotions.stream().filter(one -> !one.isRefused()))
        .toList();
  }

  boolean mayHaveExpired(Clocks clocks) {
    return expiry.may(one -> clocks.mayHaveCome(one.at));
  }

  boolean mayHaveExpiredForGood(Clocks clocks) {
    return expiry.may(one -> !one.keeps && clocks.mayHaveCome(one.at));
  }

  public boolean isLocked(Clocks clocks) {
    return held.must(on -> on) || !retention.may(clocks::mayHaveCome);
  }

  @Override
  public String toString() {
    return "%n    %s %s, %s%s%s%s%s%s%s%s"
        .formatted(
            hasBody()
                ? content.size() + " bytes"
                : hides == null ? "deletion" : "service's deletion",
            id == null ? "?" : id,
            write,
            wasMissed ? ", missed" : wasRead ? ", read" : "",
            isAwaited ? ", awaited" : "",
            removable == Licence.NONE ? "" : ", due",
            tagged.may(on -> on) ? ", tagged " + tagged : "",
            expiry.must(one -> one.at.equals(Instant.MAX)) ? "" : ", expires " + expiry,
            promotions.isEmpty() ? "" : ", made current " + promotions,
            removals.isEmpty() ? "" : ", removed " + removals);
  }
}
