package org.martlet.jobs;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// How far a job is. Pass 0 only counts, and pass 1 rewrites. Further passes find what has failed,
/// or what clients have put behind the walk, until one finds nothing.
///
/// @param total what the pass before has seen
/// @param rewritten by all passes before
/// @param waiting why it cannot go on; empty if it can
public record Progress(
    int pass,
    Position position,
    Amount total,
    @JsonProperty("encrypted") Amount rewritten,
    Tally tally,
    String waiting) {
  static final Progress START =
      new Progress(0, Position.START, Amount.ZERO, Amount.ZERO, Tally.ZERO, "");
  private static final int LAST_PASS = 3;
  private static final long SAMPLE_MILLIS = 4000;
  private static final int NAMED_FAILURES = 10;

  /// For the estimate: an object takes as long as this many bytes.
  private static final double OBJECT_BYTES = 128 << 10;

  /// The last version that is done, with all before it.
  record Position(String account, String container, String name, String version) {
    static final Position START = new Position("", "", "", "");

    /// In a job that goes over [BodyNotes].
    static Position ofNote(String name) {
      return new Position("", "", name, "");
    }
  }

  /// Versions, and their bytes.
  public record Amount(long objects, long bytes) {
    public static final Amount ZERO = new Amount(0, 0);

    static Amount of(Catalog.Entry entry) {
      return new Amount(1, entry.bytes());
    }

    public Amount plus(Amount other) {
      return new Amount(objects + other.objects, bytes + other.bytes);
    }
  }

  /// The counts of one pass.
  ///
  /// @param failures the first few, with their reasons
  /// @param millis spent on it, without waits for servers
  public record Tally(
      Amount seen,
      @JsonProperty("encrypted") Amount rewritten,
      long failed,
      List<String> failures,
      long millis) {
    static final Tally ZERO = ofTime(0);

    public Tally {
      failures = List.copyOf(failures);
    }

    static Tally ofTime(long millis) {
      return new Tally(Amount.ZERO, Amount.ZERO, 0, List.of(), millis);
    }

    static Tally of(Catalog.Entry entry, Amount rewritten) {
      return new Tally(Amount.of(entry), rewritten, 0, List.of(), 0);
    }

    static Tally ofFailure(Catalog.Entry entry, String text) {
      return new Tally(new Amount(1, entry.bytes()), Amount.ZERO, 1, List.of(text), 0);
    }

    /// The same, as that of one object whose size is unknown.
    Tally ofOne() {
      return new Tally(new Amount(1, 0), rewritten, failed, failures, millis);
    }

    Tally plus(Tally other) {
      return new Tally(
          seen.plus(other.seen),
          rewritten.plus(other.rewritten),
          failed + other.failed,
          Stream.concat(failures.stream(), other.failures.stream())
              .distinct()
              .limit(NAMED_FAILURES)
              .toList(),
          millis + other.millis);
    }
  }

  Progress after(Position reached, Tally more) {
    return new Progress(pass, reached, total, rewritten, tally.plus(more), waiting);
  }

  Progress waitingFor(String reason) {
    return new Progress(pass, position, total, rewritten, tally, reason);
  }

  /// At the end of a pass: the start of the next one; empty if the job is done.
  Optional<Progress> nextPass() {
    boolean foundWork = tally.rewritten.objects + tally.failed > 0;
    // After a kill, the tally of pass 1 may lack what was rewritten last.
    return pass <= 1 || (foundWork && pass < LAST_PASS)
        ? Optional.of(
            new Progress(pass + 1, Position.START, tally.seen, allRewritten(), Tally.ZERO, ""))
        : Optional.empty();
  }

  Progress restarted() {
    return new Progress(0, Position.START, Amount.ZERO, allRewritten(), Tally.ZERO, "");
  }

  public Amount allRewritten() {
    return rewritten.plus(tally.rewritten);
  }

  /// Of this pass.
  public Amount left() {
    return new Amount(
        Math.max(0, total.objects - tally.seen.objects),
        Math.max(0, total.bytes - tally.seen.bytes));
  }

  /// The seconds until this pass ends; empty while nothing is known.
  public OptionalLong secondsLeft() {
    return pass == 0 || tally.seen.objects == 0 || tally.millis < SAMPLE_MILLIS
        ? OptionalLong.empty()
        : OptionalLong.of(Math.round(tally.millis / 1000.0 * effort(left()) / effort(tally.seen)));
  }

  private double effort(Amount amount) {
    return amount.objects * OBJECT_BYTES + (pass == 1 ? amount.bytes : 0);
  }
}
