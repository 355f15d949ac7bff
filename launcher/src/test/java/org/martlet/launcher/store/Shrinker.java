package org.martlet.launcher.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.martlet.launcher.store.steps.Run;

/// Makes a failing script short and plain. Steps replay, but the order of threads does not, so it
/// keeps only what it has seen fail.
final class Shrinker {
  /// Replays a script, and returns the steps up to the same failure.
  interface Trial {
    Optional<List<String>> failsAlike(List<String> script);
  }

  private static final Pattern BUCKET = Pattern.compile("(?:name|bucket|from)=(\\S+)");

  private final Trial trial;
  private final BooleanSupplier hasTime;
  private List<String> best;

  Shrinker(List<String> script, Trial trial, BooleanSupplier hasTime) {
    this.best = script;
    this.trial = trial;
    this.hasTime = hasTime;
  }

  /// The shortest run that breaks the same promise, as far as the time allows.
  static Run shrink(Run failed, Duration time) {
    long begun = System.nanoTime();
    AtomicReference<Run> shortest = new AtomicReference<>(failed);
    new Shrinker(
            failed.script,
            script -> {
              Run run = Run.replay(script);
              boolean isAlike = run.broken().equals(failed.broken());
              shortest.set(isAlike ? run : shortest.get());
              return Optional.of(run.script).filter(any -> isAlike);
            },
            () -> System.nanoTime() - begun < time.toNanos())
        .shrink();
    return shortest.get();
  }

  List<String> shrink() {
    keepLast();
    attempt(without(0, "disks"));
    dropAlike(
        line ->
            BUCKET
                .matcher(line)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse(line.split(" ")[0]));
    for (int size = best.size() / 2; size > 0; size /= 2) {
      dropRuns(size);
    }
    for (int line = 0; line < best.size(); line++) {
      for (String choice : best.get(line).split(" ")) {
        if (choice.contains("=") && line < best.size()) {
          attempt(without(line, choice.split("=")[0]));
        }
      }
    }
    dropRuns(1);
    return best;
  }

  /// Most failures have their cause shortly before them, and short scripts are cheap to try.
  private void keepLast() {
    for (int kept = 8; kept < best.size() - 1; kept *= 2) {
      drop(1, best.size() - kept);
    }
  }

  private void dropAlike(Function<String, String> kind) {
    for (String dropped : best.stream().skip(1).map(kind).distinct().toList()) {
      attempt(best.stream().filter(line -> !kind.apply(line).equals(dropped)).toList());
    }
  }

  private void dropRuns(int size) {
    for (int from = 1; from + size < best.size(); ) {
      from += drop(from, from + size) ? 0 : size;
    }
  }

  private boolean drop(int from, int until) {
    List<String> shorter = new ArrayList<>(best);
    shorter.subList(from, until).clear();
    return attempt(shorter);
  }

  private List<String> without(int line, String choice) {
    List<String> plainer = new ArrayList<>(best);
    plainer.set(line, best.get(line).replaceFirst(" " + choice + "=\\S+", ""));
    return plainer;
  }

  private boolean attempt(List<String> script) {
    Optional<List<String>> failing =
        script.equals(best) || !hasTime.getAsBoolean()
            ? Optional.empty()
            : trial.failsAlike(script);
    failing.ifPresent(found -> best = found);
    return failing.isPresent();
  }
}
