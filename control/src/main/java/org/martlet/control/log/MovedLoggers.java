package org.martlet.control.log;

import java.util.ArrayList;
import java.util.List;

/// Loggers are named after classes, and operators name them in their settings. So a name keeps
/// covering the classes that a release had below it.
final class MovedLoggers {
  private static final List<Move> MOVES =
      List.of(
          Move.of("launcher", "control"),
          Move.of("launcher", "cli"),
          Move.of("launcher.admission.Admission", "launcher.serve.Admission"),
          Move.of("proxyserver.service", "storageservice"),
          Move.of("proxyserver.rights", "storageservice.rights"),
          Move.of("proxyserver.s3.inventory.report", "jobs.inventory"),
          Move.of("proxyserver.backfill", "jobs"),
          Move.of("proxyserver.backfill", "proxyserver.jobs"));

  private record Move(String from, String to) {
    static Move of(String from, String to) {
      return new Move("org.martlet." + from, "org.martlet." + to);
    }
  }

  private MovedLoggers() {}

  /// The loggers elsewhere that get the level of this one.
  static List<String> following(String name) {
    List<String> others = new ArrayList<>();
    for (Move move : MOVES) {
      if (covers(move.from, name)) {
        others.add(move.to + name.substring(move.from.length()));
      } else if (covers(name, move.from) && !covers(name, move.to)) {
        others.add(move.to);
      }
    }
    return others;
  }

  private static boolean covers(String above, String name) {
    return (name + ".").startsWith(above + ".");
  }
}
