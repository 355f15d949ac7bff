package org.martlet.cli.segments;

import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import org.martlet.background.segments.SegmentScan;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import tools.jackson.databind.json.JsonMapper;

/// Prints segments as they are found, in any number, and finally their count.
final class SegmentLines {
  private static final JsonMapper JSON = new JsonMapper();

  private final PrintWriter out;
  private final boolean json;
  private long segments;
  private long bytes;

  SegmentLines(PrintWriter out, boolean json) {
    this.out = out;
    this.json = json;
  }

  void segment(SegmentScan.Segment segment) {
    segments++;
    bytes += segment.bytes();
    if (json) {
      line(
          "name", segment.name(),
          "bytes", segment.bytes(),
          "modified", segment.modified().toInstant().toString());
    } else {
      out.printf(
          "%s  %10s  %s%n",
          Words.date(segment.modified().toInstant()),
          Words.size(segment.bytes()),
          Sheet.shown(segment.name()));
    }
  }

  /// Call this when all were found.
  void found() {
    if (json) {
      line("unreferenced", segments, "bytes", bytes);
    } else if (segments == 0) {
      out.println("Every segment is in use, or too new to tell.");
    } else {
      out.println(Words.count(segments) + " that nothing refers to, " + Words.size(bytes));
    }
    out.flush();
  }

  void removed(SegmentScan.Removed removed) {
    if (json) {
      line("removed", removed.segments(), "bytes", removed.bytes(), "left", removed.left());
    } else if (segments > 0) {
      String left =
          removed.left() == 0
              ? ""
              : "; "
                  + Words.count(removed.left())
                  + " have changed or cannot be removed now; try again later";
      out.println(
          Words.count(removed.segments()) + " removed, " + Words.size(removed.bytes()) + left);
    }
  }

  /// Only counts a part, unless it prints JSON: names of parts tell people nothing.
  void part(SegmentScan.Segment part) {
    segments++;
    bytes += part.bytes();
    if (json) {
      line("path", part.path().toString(), "bytes", part.bytes());
    }
  }

  /// Call this when all parts were found.
  void foundParts() {
    if (json) {
      found();
    } else if (segments == 0) {
      out.println("No part waits for its removal.");
    } else {
      out.println(Words.count(segments) + " parts that nothing needs, " + Words.size(bytes));
    }
  }

  void removedParts(SegmentScan.Removed removed) {
    removed(
        new SegmentScan.Removed(removed.segments(), removed.bytes(), json ? removed.left() : 0));
    if (!json && removed.left() > 0) {
      out.println(
          Words.count(removed.left())
              + " stay for now: a request may use them, or a server has just started, is away, or"
              + " is of an older release. Try again later.");
    }
  }

  private void line(Object... pairs) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      fields.put(String.valueOf(pairs[i]), pairs[i + 1]);
    }
    out.println(JSON.writeValueAsString(fields));
  }
}
