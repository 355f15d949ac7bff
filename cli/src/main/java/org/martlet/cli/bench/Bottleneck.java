package org.martlet.cli.bench;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.cli.bench.BenchReport.DiskRow;
import org.martlet.cli.bench.BenchReport.LinkRow;

/// Names the slowest part, as a pure function.
///
/// A part that is far slower than its like comes first, since it is probably broken. Otherwise it
/// is what limits large uploads through one proxy, if all disks get equal shares.
///
/// @param overhead the stored bytes for each byte of a large object
record Bottleneck(List<DiskRow> disks, List<LinkRow> links, double overhead) {
  /// @param share of the median of its like
  private record Laggard(String what, double share) {}

  /// @param bytesPerSecond of uploads that it would allow
  private record Limit(String what, double bytesPerSecond) {}

  /// @param uploads in bytes a second, if they were measured
  Optional<String> name(Optional<Long> uploads) {
    return laggard().or(() -> lowestLimit().map(limit -> verdict(limit, uploads)));
  }

  private Optional<String> laggard() {
    List<Laggard> all = new ArrayList<>();
    for (List<DiskRow> alike :
        disks.stream()
            .collect(Collectors.groupingBy(disk -> List.of(disk.hardDisk(), disk.fast())))
            .values()) {
      all.addAll(
          shares(
              alike, disk -> nameOf(disk) + " writes", disk -> disk.speed().writeBytesPerSecond()));
      all.addAll(
          shares(alike, disk -> nameOf(disk) + " syncs", disk -> disk.speed().syncsPerSecond()));
      all.addAll(
          shares(
              alike.stream().filter(disk -> disk.speed().readBytesPerSecond().isPresent()).toList(),
              disk -> nameOf(disk) + " reads",
              disk -> disk.speed().readBytesPerSecond().orElseThrow()));
    }
    all.addAll(
        shares(links, link -> nameOf(link) + " sends", link -> link.speed().bytesPerSecond()));
    return all.stream()
        .filter(one -> one.share() < 0.5)
        .min(Comparator.comparingDouble(Laggard::share))
        .map(
            one ->
                "%s at %d %% of the others' usual rate."
                    .formatted(one.what(), Math.round(100 * one.share())));
  }

  private static <T> List<Laggard> shares(
      List<T> parts, Function<T, String> what, ToLongFunction<T> rate) {
    long[] rates = parts.stream().mapToLong(rate).sorted().toArray();
    return parts.stream()
        .map(
            part ->
                new Laggard(
                    what.apply(part), (double) rate.applyAsLong(part) / rates[rates.length / 2]))
        .toList();
  }

  private Optional<Limit> lowestLimit() {
    List<DiskRow> ofData = disks.stream().filter(disk -> !disk.fast()).toList();
    // A proxy keeps its own machine's share.
    double sent = overhead * Math.max(1, links.size() - 1) / Math.max(2, links.size());
    return Stream.concat(
            ofData.stream()
                .map(
                    disk ->
                        new Limit(
                            "the disks, and of them " + nameOf(disk),
                            disk.speed().writeBytesPerSecond() / overhead * ofData.size())),
            links.stream()
                .map(
                    link ->
                        new Limit(
                            "the network, and in it " + nameOf(link),
                            link.speed().bytesPerSecond() / sent)))
        .min(Comparator.comparingDouble(Limit::bytesPerSecond));
  }

  private static String verdict(Limit limit, Optional<Long> uploads) {
    String allowed = BenchSheet.rate(Math.round(limit.bytesPerSecond()));
    return uploads
        .filter(rate -> rate < limit.bytesPerSecond() / 3)
        .map(
            rate ->
                "probably the processors of the proxy or of this command, or the way between them. Uploads reach %s, and disks and network would allow %s."
                    .formatted(BenchSheet.rate(rate), allowed))
        .orElseGet(() -> "%s. That limits uploads to about %s.".formatted(limit.what(), allowed));
  }

  private static String nameOf(DiskRow disk) {
    return "disk " + disk.name() + " of " + disk.server();
  }

  private static String nameOf(LinkRow link) {
    return "the link from " + link.from() + " to " + link.to();
  }
}
