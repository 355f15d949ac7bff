package org.martlet.launcher.store.steps;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.martlet.launcher.store.model.Attempt;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Loop;
import org.martlet.launcher.store.world.World;

/// Plays steps on new machines, and compares the store with the model after each.
public final class Run {
  /// The steps so far, as lines that [#replay] takes.
  public final List<String> script = new ArrayList<>();

  private Stage stage;
  private Throwable failure;
  private String log = "";
  private List<Loop> loops = List.of();

  private Run() {}

  public static Run replay(List<String> lines) {
    Iterator<String> rest =
        lines.stream().filter(line -> !line.isBlank() && !line.startsWith("#")).iterator();
    return new Run()
        .play(any -> rest.hasNext() ? Optional.of(Step.parse(rest.next())) : Optional.empty());
  }

  /// Plays a run again if it has timed out. A slow host does not stop twice at the same step.
  public static Run patiently(Supplier<Run> play) {
    Run first = play.get();
    Run last = first.hasTimedOut() ? play.get() : first;
    if (last.hasTimedOut() && last.script.equals(first.script)) {
      last.failure = new Violation("every step ends", last.failure.getMessage());
    }
    return last;
  }

  public static Run of(long seed, int steps) {
    Generator generator = new Generator(seed, steps);
    return new Run()
        .play(
            run ->
                generator.next(
                    run.script.size(),
                    run.stage == null ? Optional.empty() : run.stage.services.rivals(),
                    run.stage != null && run.stage.site.isConnected()));
  }

  private Run play(Function<Run, Optional<Step>> steps) {
    try (World world = new World()) {
      try {
        Step first = steps.apply(this).orElseThrow();
        stage = new Stage(world, first);
        script.add(first.toString());
        stage.open();
        for (Optional<Step> step = steps.apply(this); step.isPresent(); step = steps.apply(this)) {
          play(step.get());
        }
        loops = List.copyOf(stage.site.first().loops());
      } catch (Violation | RuntimeException e) {
        failure = e;
        log = world.log.last();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return this;
  }

  private void play(Step step) throws IOException {
    stage.world.log.note(step.toString());
    long before = stage.world.log.count();
    boolean counts = true;
    stage.services.license();
    try {
      Step.constant(Action.class, step.verb()).on.apply(stage).play(step);
    } catch (Skipped e) {
      counts = stage.world.log.count() != before;
    } finally {
      if (counts) {
        script.add(step.toString());
      }
    }
    stage.services.tidy();
    stage.jobs.collect();
    stage.comparison.afterStep();
    stage.ending.heedWarnings(step);
    Violation.unless(
        stage.world.log.defect().isEmpty(), "the log tells of no defect", stage.world.log.defect());
  }

  /// The promise that the store has broken.
  public Optional<String> broken() {
    if (failure instanceof RuntimeException e && !hasTimedOut()) {
      throw new IllegalStateException(report(), e);
    }
    return failure instanceof Violation violation
        ? Optional.of(violation.promise())
        : Optional.empty();
  }

  /// Such a run has ended early, without a verdict on its last step.
  public boolean hasTimedOut() {
    return failure != null && Throwables.getRootCause(failure) instanceof World.TimedOut;
  }

  public int changes() {
    return stage == null ? 0 : stage.requests.outcomes.size();
  }

  public int acknowledged() {
    return stage == null ? 0 : stage.requests.outcomes.count(Attempt.Outcome.ACKNOWLEDGED);
  }

  public Multiset<Safeguard> refusals() {
    return stage == null ? ImmutableMultiset.of() : stage.refusals;
  }

  public boolean hasMetServerErrors() {
    return acknowledged() < changes()
        || stage.sites().stream().anyMatch(site -> site.client().hasFailed());
  }

  /// The changes that the first site has acknowledged.
  public List<Call> calls() {
    return stage.site.client().acknowledged;
  }

  /// The background work of its first machine.
  public List<Loop> loops() {
    return loops;
  }

  public String report() {
    return "%s%n-- steps%n%s%n-- last lines%n%s"
        .formatted(
            failure == null ? "passed" : failure.getMessage(), String.join("\n", script), log);
  }
}
