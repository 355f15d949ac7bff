package org.martlet.cli.status;

import java.io.PrintWriter;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.json.Json;
import org.martlet.common.trace.TracedRequest;
import org.martlet.common.trace.Tracer;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;

/// Prints the polls of a trace, and says where requests are missing. No text of a client can steer
/// a terminal.
final class TracePrinter {
  private final PrintWriter out;
  private final PrintWriter err;
  private final boolean json;
  private final Set<String> away = new HashSet<>();
  private long left;
  private boolean hasBegun;
  private boolean hasGaps;

  /// @param count how many requests to print
  TracePrinter(PrintWriter out, PrintWriter err, boolean json, long count) {
    this.out = out;
    this.err = err;
    this.json = json;
    this.left = count;
  }

  /// @return whether more is wanted, and somebody reads it
  /// @throws UserMistake if no proxy answers the first poll
  boolean print(Tracer.TracePoll poll) {
    poll.proxies().forEach(this::note);
    if (!hasBegun) {
      begin(poll.proxies().size());
    }
    poll.requests().stream()
        .limit(left)
        .forEach(one -> out.println(json ? ascii(Json.text(one)) : Sheet.shown(line(one))));
    left -= poll.requests().size();
    err.flush();
    return !out.checkError() && left > 0;
  }

  boolean hasGaps() {
    return hasGaps;
  }

  private void begin(int proxies) {
    if (away.size() == proxies) {
      throw new UserMistake(
          proxies == 0
              ? "found no proxy to trace: start the cluster, or name one with --server HOST:PORT"
              : "no proxy can be traced");
    }
    err.println("martlet: tracing " + (proxies - away.size()) + " of " + proxies + " proxies");
    hasBegun = true;
  }

  private void note(Tracer.TracedProxy proxy) {
    if (!proxy.fault().isEmpty()) {
      if (away.add(proxy.server())) {
        gap(proxy, "is not traced: " + proxy.fault());
      }
    } else if (away.remove(proxy.server()) || (hasBegun && proxy.began())) {
      gap(proxy, "is traced from now on; earlier requests may be missing");
    }
    if (proxy.dropped() > 0) {
      gap(proxy, "dropped " + proxy.dropped() + " lines: use a narrower filter");
    }
  }

  private void gap(Tracer.TracedProxy proxy, String what) {
    hasGaps = true;
    err.println(Sheet.shown("martlet: " + proxy.server() + " " + what));
  }

  private static String line(TracedRequest one) {
    String unproved = one.claimed().isEmpty() ? "-" : one.claimed() + "?";
    return Stream.of(
            AuditEntry.TIME.format(one.time()),
            one.proxy(),
            one.client(),
            one.user().isEmpty() ? unproved : one.user(),
            one.api(),
            one.method(),
            one.target(),
            Integer.toString(one.status()),
            Math.round(one.seconds() * 1000) + "ms",
            one.code(),
            one.reason())
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(" "));
  }

  /// JSON itself escapes only the first 32 control characters.
  private static String ascii(String json) {
    StringBuilder safe = new StringBuilder(json.length());
    json.chars()
        .forEach(c -> safe.append(c < 0x7f ? Character.toString(c) : "\\u%04x".formatted(c)));
    return safe.toString();
  }
}
