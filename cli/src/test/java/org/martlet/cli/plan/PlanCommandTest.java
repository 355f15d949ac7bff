package org.martlet.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.json.Golden;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;

class PlanCommandTest {
  private static String run(String arguments) {
    PlanCommand command = new PlanCommand();
    StringWriter out = new StringWriter();
    new CommandLine(command)
        .setOverwrittenOptionsAllowed(true)
        .setOut(new PrintWriter(out))
        .parseArgs(("--machines 6 --disks 12 --disk-size 16TB " + arguments).split(" "));
    command.run();
    return out.toString();
  }

  private static double figure(String arguments, String pointer) {
    return JsonMapper.shared()
        .readTree(run("--json " + arguments))
        .at("/layouts/0/" + pointer)
        .doubleValue();
  }

  @Test
  void programsGetWhatTheyGot() {
    assertThat(run("--json --erasure 8+3")).isEqualTo(Golden.text("capacity-plan") + "\n");
  }

  @Test
  void theManualShowsWhatItPrints() throws Exception {
    assertThat(Files.readString(Path.of("../docs/run/plan.md"))).contains(run(""));
  }

  /// Worked out apart from the code: a disk has 12.8 TB. That is 1.53 million replicas, each
  /// written in 93 ms. With 8+3 it is 12.2 million fragments, each written in 10.7 ms and read in
  /// 38.7 ms, and 5.5 million records, which take 2,930 s. Finding them adds a fifth.
  @ParameterizedTest
  @CsvSource({
    "--replicas 3, usable_bytes, 307.2e12",
    "--erasure 8+3, usable_bytes, 670.3e12",
    "--erasure 8+3 --object-size 1KiB, usable_bytes, 92.16e12",
    "--replicas 3, repair_seconds, 170850",
    "--replicas 3 --seek-ms 0, repair_seconds, 97630",
    "--replicas 3 --machines 3 --bytes-per-second 32MiB, repair_seconds, 190735",
    "--erasure 8+3, repair_seconds, 159090",
    "--erasure 8+3 --network-rate 100MB, repair_seconds, 1231000",
    "--erasure 8+3 --bytes-per-second 32MiB, repair_seconds, 384200",
    "--erasure 8+3 --requests-per-second 100, repair_seconds, 1039900",
    "--erasure 8+3 --spread, repair_seconds, 76550",
    "--erasure 4+2 --spread, repair_seconds, 93960",
    "--erasure 8+3 --machines 1 --network-rate 100MB, repair_seconds, 482500",
    "--replicas 3 --fast, fast/bytes, 5.493e9",
    "--erasure 8+3 --fast, fast/offline_seconds, 2130",
    "--replicas 3 --fast, fast/listing_disks, 12",
    "--replicas 3 --machines 1 --fast, fast/listing_disks, 1",
    "--erasure 8+3 --machines 10, survives/machines, 2",
    "--erasure 4+2 --record-replicas 3, serves/disks, 1",
    "--erasure 4+2 --machines 4, serves/disks, 1",
    "--erasure 4+2, serves/machines, 2",
    "--replicas 1 --machines 1 --disks 1, yearly_loss/any, 0.0198",
  })
  void agreesWithPlainArithmetic(String arguments, String pointer, double expected) {
    assertThat(figure(arguments, pointer)).isCloseTo(expected, withinPercentage(1));
  }

  @Test
  void aDiskOfAFullRackIsRebuiltWithinThreeDays() {
    String rack = "--machines 12 --disks 24 --disk-size 20TB --erasure 8+3 --object-size 1MiB";
    assertThat(figure(rack, "repair_seconds") / 86_400).isBetween(2.0, 3.0);
  }

  /// Any of six disks fails, and two of the other five within the repair.
  @Test
  void oneGroupOfDisksHasTheTextbooksRate() {
    assertThat(new Hardware(6, 1, 1, 12).lossesPerYear(new Scheme(4, 2), 0.02, 0.01))
        .isCloseTo(6 * 0.02 * 10 * 0.0002 * 0.0002, withinPercentage(1));
  }

  @ParameterizedTest
  @CsvSource({"6, 5, 1, 2, 6", "3, 8, 4, 2, 5", "8, 3, 4, 2, 10", "4, 6, 2, 1, 5"})
  void agreesWithASimulationOfFailures(int machines, int disks, int data, int parity, int power) {
    Hardware hardware = new Hardware(machines, disks, 1, power);
    Scheme scheme = new Scheme(data, parity);
    Random random = new Random(1);
    long[] partitions =
        LongStream.generate(() -> place(hardware, scheme.fragments(), random))
            .limit(1 << power)
            .toArray();
    double window = 0.005;
    double[] wholeAt = new double[hardware.devices()];
    double years = 0;
    int losses = 0;
    while (losses < 600) {
      years += random.nextExponential() / wholeAt.length;
      int failed = random.nextInt(wholeAt.length);
      if (wholeAt[failed] <= years) {
        wholeAt[failed] = years + window;
        long down = downAt(wholeAt, years);
        if (Long.bitCount(down) > parity
            && Arrays.stream(partitions)
                .anyMatch(
                    part -> (part >> failed & 1) == 1 && Long.bitCount(part & down) > parity)) {
          losses++;
        }
      }
    }
    assertThat(hardware.lossesPerYear(scheme, 1, window) / (losses / years)).isBetween(0.9, 1.2);
  }

  private static long downAt(double[] wholeAt, double now) {
    long down = 0;
    for (int disk = 0; disk < wholeAt.length; disk++) {
      down |= wholeAt[disk] > now ? 1L << disk : 0;
    }
    return down;
  }

  /// A bit for each disk of a partition.
  private static long place(Hardware hardware, int width, Random random) {
    int[] order =
        random.ints(0, hardware.machines()).distinct().limit(hardware.machines()).toArray();
    long disks = 0;
    while (Long.bitCount(disks) < width) {
      disks |=
          1L
              << (order[Long.bitCount(disks) % order.length] * hardware.disks()
                  + random.nextInt(hardware.disks()));
    }
    return disks;
  }

  @ParameterizedTest
  @CsvSource({
    "--erasure 4+2, yes",
    "--erasure 8+3, yes",
    "--erasure 3+2 --machines 5, yes",
    "--erasure 4+2 --machines 5, no",
    "--erasure 2+2 --machines 4, no",
    "--erasure 8+3 --record-replicas 4, no",
    "--replicas 3, no"
  })
  void saysWhetherReadsGoOnWithADeadDiskAndARestartingMachine(String arguments, String answer) {
    assertThat(run(arguments)).containsPattern("with a disk and a machine +" + answer);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--machines 10000 --disks 1", "--machines 1 --disks 10000"})
  void theLargestLayoutsKeepTheirTinyChances(String shape) {
    assertThat(figure(shape + " --erasure 2+30", "yearly_loss/any")).isStrictlyBetween(0.0, 1e-50);
  }

  @ParameterizedTest
  @CsvSource({
    "--machines 0, --machines is 0",
    "--machines 1000, --machines times --disks",
    "--disk-size 16, --disk-size is 16 B",
    "--disk-size big, not a size",
    "--seek-ms -1, --seek-ms is -1",
    "--bytes-per-second 1KiB, must be from 1",
    "--fill NaN, --fill is NaN",
    "--replicas 0, --replicas is 0",
    "--part-power 3, from 7 to 24",
    "--erasure 8+3 --machines 3, loss of one machine",
    "--erasure 8+3 --record-replicas 3, from 4 to",
    "--erasure 4+2 --disks 1 --spread, more than 6 disks",
    "--record-replicas 5, needs --erasure",
  })
  void refusesWhatCannotBe(String arguments, String message) {
    assertThatThrownBy(() -> run(arguments))
        .isInstanceOf(UserMistake.class)
        .hasMessageContaining(message);
  }

  @Test
  void aRepairForWhichTheOtherDisksHaveNoRoomIsTold() {
    assertThat(run("--erasure 4+2 --machines 3 --disks 3 --spread")).contains("no room");
    assertThat(run("--erasure 4+2 --machines 3 --disks 3 --spread --fill 60"))
        .doesNotContain("no room");
    assertThat(run("--erasure 4+2 --machines 4 --disks 3 --spread")).doesNotContain("no room");
  }
}
