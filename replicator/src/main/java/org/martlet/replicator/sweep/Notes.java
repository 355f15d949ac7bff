package org.martlet.replicator.sweep;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.fragment.BodyReferences.Note;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.peer.ReplicaFault;

/// The notes that a device has about replaced bodies. [Fresh] reads each of them once, as it comes.
/// [Left] goes round those that are still there, so that they hold up no others.
final class Notes {
  private final BodyReferences device;
  private final Drops drops;
  private final SweepPace pace;
  private final InstantSource clock;

  /// The last note that [Fresh] has read.
  private long newest;

  Notes(BodyReferences device, Drops drops, SweepPace pace, InstantSource clock) {
    this.device = device;
    this.drops = drops;
    this.pace = pace;
    this.clock = clock;
  }

  List<Source> sources() {
    return List.of(new Fresh(), new Left());
  }

  private List<Note> read(long after, long last) throws ReplicaFault {
    return after >= last
        ? List.of()
        : device.notes(after, Source.PAGE).stream()
            .filter(note -> note.sequence() <= last)
            .toList();
  }

  private static List<Suspect> suspects(List<Note> notes) {
    return notes.stream().map(Suspect::of).toList();
  }

  private Source.Page page(long after, List<Note> notes, boolean endsLap) {
    long last = notes.isEmpty() ? after : notes.getLast().sequence();
    return new Source.Page(suspects(notes), () -> suspects(read(after, last)), endsLap);
  }

  private int take(List<Suspect> done) throws ReplicaFault {
    if (!done.isEmpty()) {
      device.take(done.stream().flatMap(suspect -> suspect.note().stream()).toList());
    }
    return done.size();
  }

  private final class Fresh implements Source {
    @Override
    public Page next() throws ReplicaFault {
      long after = newest;
      List<Note> notes = read(after, Long.MAX_VALUE);
      newest = notes.isEmpty() ? after : notes.getLast().sequence();
      return page(after, notes, notes.size() < PAGE);
    }

    @Override
    public Duration rest() {
      return pace.tick();
    }

    @Override
    public boolean isUrgent() {
      return true;
    }

    @Override
    public int remove(List<Suspect> garbage, BooleanSupplier isValid) throws ReplicaFault {
      return take(drops.everywhere(garbage, isValid));
    }
  }

  private final class Left implements Source {
    private long position;

    /// Where this lap ends, and the next. They lag, so that [Fresh] has done most of its notes.
    private long end;

    private long nextEnd;

    @Override
    public Page next() throws ReplicaFault {
      long after = position;
      List<Note> notes = read(after, end);
      Instant now = clock.instant();
      // Behind a page of young bodies, there are only recent notes.
      boolean endsLap =
          notes.size() < PAGE || suspects(notes).stream().allMatch(each -> each.isYoung(now));
      position = endsLap ? 0 : notes.getLast().sequence();
      if (endsLap) {
        end = nextEnd;
        nextEnd = newest;
      }
      return page(after, notes, endsLap);
    }

    @Override
    public Duration rest() {
      return pace.retry();
    }

    /// A device that still names a body writes a new note when that ends. If only other replicas
    /// name it, they are behind, and the note stays.
    @Override
    public void named(List<Suspect> suspects) throws ReplicaFault {
      // The number of primaries matters only for a denial.
      List<Verdict> own =
          device.ask(suspects.stream().map(each -> each.question(1)).toList()).verdicts();
      take(
          IntStream.range(0, own.size())
              .filter(i -> own.get(i) == Verdict.NAMED)
              .mapToObj(suspects::get)
              .toList());
    }

    @Override
    public int remove(List<Suspect> garbage, BooleanSupplier isValid) throws ReplicaFault {
      return take(drops.everywhere(garbage, isValid));
    }
  }
}
