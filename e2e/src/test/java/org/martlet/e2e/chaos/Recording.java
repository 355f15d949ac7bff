package org.martlet.e2e.chaos;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.martlet.common.history.History;
import org.martlet.common.history.Violation;

/// The requests of one round, as a history and in the journal. Each has a number, by which a line
/// of the history leads to its transaction id, and so to the logs of the servers.
///
/// Threads: any.
final class Recording {
  private static final Pattern NUMBER = Pattern.compile("#[0-9]+");

  private final Environment to;
  private final History history = new History();
  private final AtomicInteger numbers = new AtomicInteger();
  private final AtomicInteger open = new AtomicInteger();
  private final Map<String, String> transactions = new ConcurrentHashMap<>();

  Recording(Environment to) {
    this.to = to;
  }

  History history() {
    return history;
  }

  Findings findings() {
    return to.findings();
  }

  List<Gateway> gateways() {
    return to.proxies().all();
  }

  Balancer balancer() {
    return to.proxies();
  }

  boolean encrypts() {
    return to.encrypts();
  }

  /// Another one each time.
  int number() {
    return numbers.incrementAndGet();
  }

  void add(Call call, String request, long began, Answer answer) {
    Grade grade = to.grades().worstSince(began);
    to.tally().add(call.kind(), grade, answer);
    if (answer.isOpen()) {
      open.incrementAndGet();
    }
    transactions.put("#" + call.number(), answer.transaction());
    long millis = Duration.ofNanos(System.nanoTime() - began).toMillis();
    to.journal()
        .add(
            "%s: %s -> %d after %d ms, grade %s, %s etag=%s version=%s %s"
                .formatted(
                    call,
                    request,
                    answer.status(),
                    millis,
                    grade,
                    answer.transaction(),
                    answer.etag(),
                    answer.version(),
                    answer.isSuccess() ? "" : answer.element("Code")));
  }

  /// How many requests have had no definite answer.
  int open() {
    return open.get();
  }

  /// Tells of every register whose history no order explains.
  void judge() {
    for (Violation violation : history.violations()) {
      findings()
          .anomaly(
              NUMBER
                  .matcher(violation.toString())
                  .replaceAll(n -> n.group() + " " + transactions.getOrDefault(n.group(), "")));
    }
  }
}
