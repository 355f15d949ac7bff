package org.martlet.jobs.restore;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.RowClocks;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.ListingPart;

/// Reads a bucket's past, and plans restores, a page at a time. It changes nothing.
///
/// - Threads: any; blocks.
///
/// @param rows of one request for a listing
record History(VersionedBucket bucket, RestoreStore store, int rows) {

  static final int ROWS = 1000;
  static final int AT_ONCE = 16;

  /// @param delimiter empty for none
  PastListing list(Instant time, String prefix, String delimiter, String after)
      throws InterruptedException {
    NameWalk walk = walk(from(prefix).after(after), Timestamp.of(time));
    Set<String> folders = new LinkedHashSet<>();
    List<PastListing.Entry> objects = new ArrayList<>();
    while (folders.size() + objects.size() < pageSize() && walk.goesOn()) {
      NameState state = walk.next();
      if (state.then().object().isEmpty() && !state.then().isGone()) {
        continue;
      }
      int end = delimiter.isEmpty() ? -1 : state.name().indexOf(delimiter, prefix.length());
      if (end < 0) {
        objects.add(PastListing.Entry.of(state));
      } else {
        String folder = state.name().substring(0, end + delimiter.length());
        folders.add(folder);
        walk.skip(folder);
      }
    }
    return new PastListing(List.copyOf(folders), objects, walk.rest());
  }

  RestorePage plan(Instant time, String prefix, String after) throws InterruptedException {
    NameWalk walk = walk(from(prefix).after(after), Timestamp.of(time));
    List<RestoreStep> steps = new ArrayList<>();
    while (steps.size() < pageSize() && walk.goesOn()) {
      walk.next().step().ifPresent(steps::add);
    }
    return new RestorePage(steps, walk.names(), walk.rest());
  }

  RestorePage planUndo(Restore restore, String after) throws InterruptedException {
    RestorePage done = store.report(restore, after);
    return done.with(
        FewAtOnce.found(
            done.steps().stream().filter(RestoreStep::mayHaveChanged).toList(),
            AT_ONCE,
            this::reversed));
  }

  private Optional<RestoreStep> reversed(RestoreStep done) throws InterruptedException {
    RestoreStep back = RestoreStep.of(done.name(), done.to(), done.from());
    AtomicBoolean exists = new AtomicBoolean(back.wanted().isEmpty());
    String current =
        present(
                done.name(),
                row -> {
                  if (row.kind() == RowClocks.Kind.OBJECT
                      && row.version().toString().equals(back.to())) {
                    exists.set(true);
                  }
                })
            .current();
    if (current.equals(back.to())) {
      return Optional.empty();
    }
    if (!current.equals(back.from())) {
      return Optional.of(back.left(RestoreStep.Outcome.CHANGED));
    }
    return Optional.of(exists.get() ? back : back.left(RestoreStep.Outcome.GONE));
  }

  NameState present(String name) throws InterruptedException {
    return present(name, any -> {});
  }

  private NameState present(String name, Consumer<RowClocks> each) throws InterruptedException {
    return walk(from(name).before(name + '\1'), NameWalk.NOW).take(name, each);
  }

  private int pageSize() {
    return Math.min(rows, RestorePage.MAX_STEPS);
  }

  private ListingPart from(String prefix) {
    return ListingPart.first(rows).withPrefix(prefix);
  }

  private NameWalk walk(ListingPart part, Timestamp time) {
    return new NameWalk(bucket, store.choices(), part, time);
  }
}
