package org.martlet.cli.bench;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.martlet.cli.bench.BenchReport.DiskRow;
import org.martlet.cli.bench.BenchReport.LinkRow;
import org.martlet.cli.bench.BenchReport.Load;
import org.martlet.common.model.ByteSize;
import org.martlet.control.bench.DiskSpeed;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;

/// A [BenchReport] for people.
final class BenchSheet {
  private BenchSheet() {}

  static String of(BenchReport report) {
    Sheet sheet = new Sheet();
    table(
        sheet,
        "Disks",
        List.of("server", "disk", "kind", "write/s", "read/s", "syncs/s"),
        report.disks().stream().map(BenchSheet::cells));
    table(
        sheet,
        "Network",
        List.of("from", "to", "sent/s", "round trip, ms"),
        report.links().stream().map(BenchSheet::cells));
    table(
        sheet,
        "Requests",
        List.of("", "clients", "requests/s", "data/s", "median, ms", "p99, ms"),
        report.requests().stream().map(BenchSheet::cells));
    report.slowest().ifPresent(part -> sheet.section("Slowest part").line(part));
    return sheet.toString();
  }

  private static void table(
      Sheet sheet, String title, List<String> heading, Stream<List<String>> rows) {
    List<List<String>> all = Stream.concat(Stream.of(heading), rows).toList();
    if (all.size() > 1) {
      sheet.section(title).table(all);
    }
  }

  private static List<String> cells(DiskRow disk) {
    DiskSpeed speed = disk.speed();
    return List.of(
        disk.server(),
        disk.name(),
        disk.hardDisk() ? "hdd" : "ssd",
        Words.size(speed.writeBytesPerSecond()),
        speed.readBytesPerSecond().map(Words::size).orElse("-"),
        Words.count(speed.syncsPerSecond()));
  }

  private static List<String> cells(LinkRow link) {
    return List.of(
        link.from(),
        link.to(),
        Words.size(link.speed().bytesPerSecond()),
        decimal(link.speed().roundTripMicros() / 1e3));
  }

  private static List<String> cells(Load load) {
    return List.of(
        load.method() + " of " + new ByteSize(load.objectBytes()),
        Words.count(load.clients()),
        decimal((double) load.bytesPerSecond() / load.objectBytes()),
        Words.size(load.bytesPerSecond()),
        decimal(load.medianMicros() / 1e3),
        decimal(load.p99Micros() / 1e3));
  }

  static String rate(long bytesPerSecond) {
    return Words.size(bytesPerSecond) + "/s";
  }

  private static String decimal(double number) {
    return String.format(Locale.ROOT, "%,.1f", number);
  }
}
