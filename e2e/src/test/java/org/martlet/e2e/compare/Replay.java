package org.martlet.e2e.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.martlet.e2e.compare.Comparison.Difference;

/// Plays scenarios to Martlet and reports, for each, what it answered otherwise than Swift.
final class Replay {
  /// Some scenarios wait for time to pass.
  private static final int AT_ONCE = 4;

  private final Player player;

  Replay(Player player) {
    this.player = player;
  }

  /// @param report empty if all answers are as expected
  record Outcome(Scenario scenario, String report) {}

  /// In the order of the scenarios.
  List<Outcome> play(List<Scenario> scenarios) throws InterruptedException {
    try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
      List<Future<Outcome>> running = new ArrayList<>();
      for (Scenario scenario : scenarios) {
        running.add(threads.submit(() -> new Outcome(scenario, report(scenario))));
      }
      List<Outcome> outcomes = new ArrayList<>();
      for (Future<Outcome> one : running) {
        outcomes.add(one.get());
      }
      return outcomes;
    } catch (ExecutionException e) {
      throw new AssertionError(e.getCause());
    }
  }

  private String report(Scenario scenario) {
    List<Answer> answers;
    try {
      answers = player.play(scenario);
    } catch (IOException e) {
      return e.getMessage() + "\n";
    }
    StringBuilder report = new StringBuilder();
    for (int i = 0; i < answers.size(); i++) {
      Step step = scenario.steps().get(i);
      List<Difference> differences =
          Comparison.differences(step, answers.get(i)).stream()
              .filter(difference -> !mayLag(step.ask(), difference))
              .toList();
      if (!differences.isEmpty()) {
        report.append("%s %d: %s\n".formatted(scenario.name(), i + 1, describe(step.ask())));
        differences.forEach(difference -> report.append("    ").append(difference).append('\n'));
      }
    }
    return report.toString();
  }

  /// A majority confirms only the rows of a page. The counts beside a part of a listing can be
  /// those of a late replica, as docs/use/consistency.md says.
  private static boolean mayLag(Ask ask, Difference difference) {
    return ask.line().matches("GET .*[?&](limit|marker|end_marker|prefix|path|delimiter)=.*")
        && difference.what().matches("(?i)X-(Container|Account)-.*(Count|Bytes-Used)")
        && (difference.expected() + difference.actual()).matches("[0-9]+");
  }

  private static String describe(Ask ask) {
    String user = ask.user().equals(Users.OWNER) ? "" : " as " + ask.user();
    String headers = ask.headers().isEmpty() ? "" : " " + ask.headers();
    return ask.line() + user + headers;
  }
}
