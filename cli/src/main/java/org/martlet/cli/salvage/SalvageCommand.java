package org.martlet.cli.salvage;

import com.google.common.base.Joiner;
import com.google.common.io.Closer;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.martlet.common.disk.Disk;
import org.martlet.common.json.Json;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.model.ByteSize;
import org.martlet.common.runtime.Failures;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;
import org.martlet.objectserver.salvage.Catalog;
import org.martlet.objectserver.salvage.SalvagedDevice;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `martlet salvage`.
@Command(
    name = "salvage",
    mixinStandardHelpOptions = true,
    description = {
      "Write the objects of disks as plain files, without a server.",
      "The disks may be read-only or damaged, and are not changed. Name all that you have: one disk"
          + " lacks what it has missed, and parts and fragments lie on several."
    },
    footer = {
      "",
      "The master keys of encrypted objects are those of the home on the disks, or else of this machine's home, unless an option names others.",
      "The exit code is 1 if anything could not be written. DIR/report.jsonl lists every version."
    })
public final class SalvageCommand implements Callable<Integer> {
  private static final KeyValueConfig MEMORY =
      new KeyValueConfig(ByteSize.ofMiB(128), ByteSize.ofMiB(32), 2, 256);

  @Parameters(arity = "1..*", paramLabel = "DISK", description = "The directories of the disks.")
  private List<Path> disks = new ArrayList<>();

  @Option(
      names = "--to",
      paramLabel = "DIR",
      required = true,
      description = "A new or empty directory for the files.")
  private Path to = Path.of("");

  @Option(names = "--json", description = "Print the totals as one JSON object.")
  private boolean json;

  @Mixin private KeyOptions keys = new KeyOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  private final Disk disk;

  public SalvageCommand(Disk disk) {
    this.disk = disk;
  }

  @Override
  public Integer call() {
    Logging.quiet();
    try (Closer opened = Closer.create()) {
      Report.Totals totals = salvage(open(opened));
      PrintWriter out = spec.commandLine().getOut();
      out.println(json ? Json.indented(totals) : inWords(totals));
      out.flush();
      return totals.problems() == 0 ? 0 : 1;
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }

  private List<SalvagedDevice> open(Closer opened) throws IOException {
    Set<Path> seen = new HashSet<>();
    Map<String, Path> clusters = new LinkedHashMap<>();
    List<SalvagedDevice> devices = new ArrayList<>();
    for (Path root : disks) {
      if (seen.add(root.toRealPath())) {
        SalvagedDevice device = opened.register(new SalvagedDevice(disk, root));
        device.cluster().ifPresent(cluster -> clusters.putIfAbsent(cluster, root));
        devices.add(device);
      }
    }
    if (clusters.size() > 1) {
      throw new UserMistake(
          Joiner.on(" and ").join(clusters.values())
              + " belong to different clusters: salvage one cluster at a time");
    }
    return devices;
  }

  private Report.Totals salvage(List<SalvagedDevice> devices) throws IOException {
    PrintWriter err = spec.commandLine().getErr();
    Destination destination = new Destination(to, disks);
    Report.Totals totals;
    try (destination;
        KeyValueEngine engine = new KeyValueEngine(MEMORY);
        Catalog catalog = new Catalog(engine, destination.scratch().resolve("catalog"))) {
      PlainVersion.Keys opened = keys.open(catalog, disks, destination.scratch(), err);
      try (Report report = new Report(destination.report(), err)) {
        new Salvage(catalog, opened, destination, report).run(devices);
        totals = report.totals();
      }
    }
    destination.sync(disk);
    return totals;
  }

  private String inWords(Report.Totals totals) {
    return "Files written: %s (%s). Symlinks, only listed: %s. Problems: %s.%nSee report.jsonl in %s."
        .formatted(
            Words.count(totals.files()),
            Words.size(totals.bytes()),
            Words.count(totals.symlinks()),
            Words.count(totals.problems()),
            to);
  }
}
