package org.martlet.cli.plan;

import com.google.common.math.IntMath;
import java.math.RoundingMode;
import java.text.NumberFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.Numbers;
import org.martlet.cli.terminal.SchemeOption;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.ByteSize;
import org.martlet.control.layout.FiveReplicas;
import org.martlet.control.layout.SchemeFit;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;
import org.martlet.ringbuilder.builder.RingBuilder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `martlet plan`.
@Command(
    name = "plan",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Compute usable space, repair time and the yearly chance of loss.",
      "It needs no cluster. Without --replicas and --erasure, it compares the usual layouts that fit."
    },
    footer = {
      "",
      "Example: martlet plan --machines 6 --disks 12 --disk-size 16TB",
      "Exit code: 0 done; 1 a value is refused; 2 the command line is wrong."
    })
public final class PlanCommand implements Runnable {
  private static final int MAX_DEVICES = 10_000;
  private static final ByteSize MAX_SIZE = ByteSize.ofGiB(512 << 10);
  private static final String DEFAULT = "; default: ${DEFAULT-VALUE}.";
  private static final List<Scheme> USUAL =
      Stream.of("2+2", "4+2", "8+3").map(Scheme::parse).toList();

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--machines",
      required = true,
      paramLabel = "N",
      description = "Storage machines.")
  private int machines;

  @Option(
      names = "--disks",
      required = true,
      paramLabel = "N",
      description = "Disks of each machine.")
  private int disks;

  @Option(
      names = "--disk-size",
      required = true,
      paramLabel = "SIZE",
      description = "Such as 16TB.")
  private String diskSize = "";

  @Option(
      names = "--replicas",
      split = ",",
      paramLabel = "N",
      description = "Replicated layouts to compare.")
  private List<Integer> replicas = new ArrayList<>();

  @Option(
      names = "--erasure",
      split = ",",
      paramLabel = "K+M",
      converter = SchemeOption.class,
      description = "Erasure coding schemes to compare.")
  private List<Scheme> schemes = new ArrayList<>();

  @Option(
      names = "--record-replicas",
      paramLabel = "N",
      description = "With --erasure: replicas of records; default: as 'martlet cluster' chooses.")
  private @Nullable Integer recordReplicas;

  @Option(
      names = "--part-power",
      paramLabel = "N",
      description = "Default: for 100 partitions on a disk, at least 12.")
  private @Nullable Integer partPower;

  @Option(
      names = "--fill",
      paramLabel = "PERCENT",
      description = "How full the disks are" + DEFAULT)
  private double fill = 80;

  @Option(names = "--object-size", paramLabel = "SIZE", description = "Of all objects" + DEFAULT)
  private String objectSize = "8MiB";

  @Option(
      names = "--failure-rate",
      paramLabel = "PERCENT",
      description = "Disks that fail in a year (AFR)" + DEFAULT)
  private double failureRate = 2;

  @Option(
      names = "--reaction-hours",
      converter = Numbers.Hours.class,
      paramLabel = "DURATION",
      description = "Until a failed disk is replaced or removed" + DEFAULT)
  private double reactionHours = 24;

  @Option(
      names = "--spread",
      description =
          "A failed disk is removed from the rings, not replaced, so that many disks share the repair.")
  private boolean spreads;

  @Option(
      names = "--bytes-per-second",
      paramLabel = "SIZE",
      description = "Each machine's limit, as in replicator.toml; 0 for none" + DEFAULT)
  private String budget = "0";

  @Option(
      names = "--requests-per-second",
      paramLabel = "N",
      description = "The same in requests" + DEFAULT)
  private int requests = 0;

  @Option(
      names = "--network-rate",
      paramLabel = "SIZE",
      description = "What a machine receives in a second" + DEFAULT)
  private String networkRate = "1GiB";

  @Option(
      names = "--disk-rate",
      paramLabel = "SIZE",
      description = "What a disk reads or writes in a second" + DEFAULT)
  private String diskRate = "150MiB";

  @Option(
      names = "--seek-ms",
      paramLabel = "MILLISECONDS",
      description = "What a seek takes; about 0.1 for SSDs" + DEFAULT)
  private double seekMillis = 8;

  @Option(
      names = "--fast",
      description = "Also size an SSD for indexes and listings, and say what its loss costs.")
  private boolean fast;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  @Override
  public void run() {
    Hardware hardware = hardware();
    check("--requests-per-second", requests, 0, 1e9);
    check("--seek-ms", seekMillis, 0, 1000);
    check("--fill", fill, 1, 100);
    check("--failure-rate", failureRate, 0.1, 100);
    check("--reaction-hours", reactionHours, 0, 8760);
    var assumed =
        new Assumptions(
            fill / 100,
            size("--object-size", objectSize, 1),
            failureRate / 100,
            reactionHours,
            spreads,
            new Assumptions.Rates(
                size("--bytes-per-second", budget, 0) == 0
                    ? 0
                    : size("--bytes-per-second", budget, 1 << 20),
                requests,
                size("--disk-rate", diskRate, 1 << 20),
                size("--network-rate", networkRate, 1 << 20),
                seekMillis));
    var report =
        new PlanReport(
            hardware,
            assumed,
            layouts().map(scheme -> estimate(hardware, assumed, scheme)).toList(),
            fast);
    spec.commandLine().getOut().append(json ? report.json() : report.text()).flush();
  }

  private Hardware hardware() {
    check("--machines", machines, 1, MAX_DEVICES);
    check("--disks", disks, 1, MAX_DEVICES);
    int devices = machines * disks;
    check("--machines times --disks", devices, 1, MAX_DEVICES);
    int power =
        partPower != null
            ? partPower
            : Math.max(12, IntMath.log2(devices * 100 / 3, RoundingMode.CEILING));
    // With fewer partitions than disks, some would stay empty.
    check(
        "--part-power",
        power,
        IntMath.log2(devices, RoundingMode.CEILING),
        RingBuilder.MAX_PART_POWER);
    return new Hardware(machines, disks, size("--disk-size", diskSize, 1 << 20), power);
  }

  private Stream<Scheme> layouts() {
    if (recordReplicas != null && schemes.isEmpty()) {
      throw new UserMistake("--record-replicas needs --erasure");
    }
    if (replicas.isEmpty() && schemes.isEmpty()) {
      return Stream.concat(
          Stream.of(Scheme.copies(Math.min(3, mostReplicas()))),
          USUAL.stream().filter(scheme -> lack(scheme).isEmpty()));
    }
    replicas.forEach(count -> check("--replicas", count, 1, mostReplicas()));
    return Stream.concat(replicas.stream().map(Scheme::copies), schemes.stream());
  }

  private Estimate estimate(Hardware hardware, Assumptions assumed, Scheme scheme) {
    Optional<String> lack = lack(scheme);
    if (lack.isPresent()) {
      throw new UserMistake(lack.get());
    }
    if (scheme.isCopies()) {
      return new Estimate(hardware, assumed, scheme, scheme.fragments());
    }
    int records =
        recordReplicas != null ? recordReplicas : FiveReplicas.ofRecords(scheme, machines);
    check("--record-replicas of " + scheme, records, scheme.parity() + 1, mostReplicas());
    return new Estimate(hardware, assumed, scheme, records);
  }

  private Optional<String> lack(Scheme scheme) {
    if (spreads && scheme.fragments() == machines * disks) {
      return Optional.of(
          "--spread needs more than " + scheme.fragments() + " disks for this layout");
    }
    return scheme.isCopies()
        ? Optional.empty()
        : SchemeFit.lack(scheme, Collections.nCopies(machines, disks));
  }

  private int mostReplicas() {
    return Math.min(Scheme.MAX_FRAGMENTS, machines * disks);
  }

  private static void check(String option, double value, double least, double most) {
    if (Double.isNaN(value) || value < least || value > most) {
      NumberFormat plain = NumberFormat.getInstance(Locale.ROOT);
      throw new UserMistake(
          "%s is %s, but must be from %s to %s"
              .formatted(option, plain.format(value), plain.format(least), plain.format(most)));
    }
  }

  private static long size(String option, String text, long least) {
    long bytes;
    try {
      bytes = ByteSize.parse(text).bytes();
    } catch (IllegalArgumentException e) {
      throw new UserMistake(option + ": " + e.getMessage(), e);
    }
    if (bytes < least || bytes > MAX_SIZE.bytes()) {
      throw new UserMistake(
          "%s is %s, but must be from %s to %s"
              .formatted(option, Words.size(bytes), new ByteSize(least), MAX_SIZE));
    }
    return bytes;
  }
}
