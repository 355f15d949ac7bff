package org.martlet.cli.segments;

import java.io.PrintWriter;
import java.time.Instant;
import org.martlet.background.segments.SegmentScan;
import org.martlet.common.json.Json;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;

/// Prints segments as they are found, in any number, and finally their count.
final class SegmentLines {
  private final PrintWriter out;
  private final boolean json;
  private long segments;
  private long bytes;

  private record Segment(String name, long bytes, Instant modified) {}

  private record Part(String path, long bytes) {}

  private record Found(long unreferenced, long bytes) {}

  private record Removed(long removed, long bytes, long left) {}

  SegmentLines(PrintWriter out, boolean json) {
    this.out = out;
    this.json = json;
  }

  void segment(SegmentScan.Segment segment) {
    segments++;
    bytes += segment.bytes();
    if (json) {
      line(new Segment(segment.name(), segment.bytes(), segment.modified().toInstant()));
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
      line(new Found(segments, bytes));
    } else if (segments == 0) {
      out.println("No orphaned segments: every segment is in use, or is too new to be removed.");
    } else {
      out.println(Words.count(segments) + " that nothing refers to, " + Words.size(bytes));
    }
    out.flush();
  }

  void removed(SegmentScan.Removed removed) {
    if (json) {
      line(new Removed(removed.segments(), removed.bytes(), removed.left()));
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
      line(new Part(part.path().toString(), part.bytes()));
    }
  }

  /// Call this when all parts were found.
  void foundParts() {
    if (json) {
      found();
    } else if (segments == 0) {
      out.println("No parts are waiting to be removed.");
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
              + " stay for now: a request may use them, or a server has just started or is away."
              + " Try again later.");
    }
  }

  private void line(Record fields) {
    out.println(Json.text(fields));
  }
}
