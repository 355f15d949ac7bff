package org.martlet.cli.mirror;

import java.util.List;
import java.util.stream.Stream;
import org.martlet.common.mirror.InflowStatus;
import org.martlet.common.mirror.MirrorStatus;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;

/// Mirrors as text.
public final class MirrorSheet {
  private MirrorSheet() {}

  public static void addSending(Sheet sheet, List<MirrorStatus> mirrors) {
    if (mirrors.isEmpty()) {
      return;
    }
    sheet
        .section("Mirrors")
        .table(
            Stream.concat(
                    Stream.of(List.of("bucket", "to", "state", "backlog", "behind")),
                    mirrors.stream().map(MirrorSheet::row))
                .toList());
    int silent = mirrors.getFirst().backlog().silentDevices();
    if (silent > 0) {
      sheet.line("Backlogs may be larger. Disks that do not answer: " + silent);
    }
  }

  private static List<String> row(MirrorStatus mirror) {
    MirrorStatus.QueuedChanges backlog = mirror.backlog();
    boolean isEmpty = backlog.changes() == 0;
    return List.of(
        mirror.bucket(),
        mirror.destination(),
        mirror.state().word().replace('_', ' '),
        isEmpty ? "0" : Words.count(backlog.changes()) + " (" + Words.size(backlog.bytes()) + ")",
        behind(mirror));
  }

  /// The age of the oldest change that has not arrived. Only the queues tell one.
  private static String behind(MirrorStatus mirror) {
    String oldest = Words.duration(mirror.backlog().oldestSeconds());
    return switch (mirror.state()) {
      case IN_SYNC, SENDING -> oldest;
      default -> mirror.backlog().changes() == 0 ? "unknown" : "at least " + oldest;
    };
  }

  static void addDetails(Sheet sheet, MirrorStatus mirror) {
    boolean isPaused = mirror.state() == MirrorStatus.MirrorState.PAUSED;
    if (!isPaused
        && mirror.walk().isEmpty()
        && mirror.refused().isEmpty()
        && mirror.differences() == 0) {
      return;
    }
    sheet.section(Sheet.shown(mirror.bucket() + " to " + mirror.destination()));
    if (isPaused) {
      sheet.line(
          "Its job is paused (see 'martlet jobs'), or one of the bucket's rules is disabled.");
    }
    mirror
        .walk()
        .ifPresent(
            walk ->
                sheet.line(
                    "Walking since %s: %s seen, %s sent. %s"
                        .formatted(
                            Words.date(walk.since()),
                            Words.count(walk.seen()),
                            Words.count(walk.sent()),
                            walk.waiting())
                        .strip()));
    mirror.refused().forEach(one -> sheet.line("Not sent: " + one.inWords()));
    if (mirror.moreRefused()) {
      sheet.line("and more");
    }
    if (mirror.differences() > 0) {
      sheet.line(
          "Missing or different at the last comparison: " + Words.count(mirror.differences()));
    }
  }

  public static void addReceiving(Sheet sheet, List<InflowStatus> inflows) {
    if (!inflows.isEmpty()) {
      sheet
          .section("Mirrors to this cluster")
          .table(
              Stream.concat(
                      Stream.of(List.of("bucket", "id", "keeps tombstones since")),
                      inflows.stream()
                          .map(one -> List.of(one.bucket(), one.id(), Words.date(one.heldSince()))))
                  .toList());
    }
  }
}
