package org.martlet.cli.ring;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.terminal.SchemeOption;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.DeviceId;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.Failures;
import org.martlet.control.layout.FiveReplicas;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Ports;
import org.martlet.control.layout.SchemeFit;
import org.martlet.control.machine.Network;
import org.martlet.control.operator.UserMistake;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;
import org.martlet.ringbuilder.file.BuilderFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `martlet ring create`: the first rings of a cluster whose servers are set up by hand.
@Command(
    name = "create",
    mixinStandardHelpOptions = true,
    description = {
      "Make the three rings of a new cluster of equal machines, and their builders.",
      "Each machine is a zone with the usual ports, and each disk has the weight 100. Rings that"
          + " exist stay as they are. martlet cluster init needs none of this."
    })
final class RingCreateCommand implements Callable<Integer> {
  private static final int PART_POWER = 12;
  private static final int REPLICAS = 3;
  private static final int REGION = 1;
  private static final int MAX_POLICY = 9999;
  private static final double WEIGHT = 100;

  @Parameters(paramLabel = "HOST", arity = "1..*", description = "The address of each machine.")
  private List<String> hosts = List.of();

  @Option(
      names = "--disk",
      paramLabel = "NAME",
      required = true,
      description = "A device that each machine has; repeat it for more.")
  private List<String> disks = List.of();

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description = "Where the files go; default: the working directory.")
  private Path directory = Path.of(".");

  @Option(
      names = "--min-part-hours",
      paramLabel = "N",
      description = "How long ring-builder leaves a partition that has moved; default: 1.")
  private int minPartHours = Layout.MIN_PART_HOURS;

  @Option(
      names = "--erasure",
      paramLabel = "K+M",
      converter = SchemeOption.class,
      description = "Also make the fragment ring for a policy with this erasure in cluster.toml.")
  private @Nullable Scheme erasure;

  @Option(
      names = "--policy-index",
      paramLabel = "INDEX",
      description =
          "Also make the rings of this storage policy, to which --erasure applies; default: 0.")
  private int policy;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    if (!Files.isDirectory(directory)) {
      throw new UserMistake("--directory " + directory + ": there is no such directory");
    }
    PrintWriter out = new PrintWriter(spec.commandLine().getOut(), true);
    try {
      hosts.forEach(Network::checkHost);
      for (Map.Entry<String, Integer> wanted : rings().entrySet()) {
        String ring = wanted.getKey();
        try (BuilderFile file = BuilderFile.open(directory.resolve(ring + ".builder"))) {
          out.println(file.ringPath().getFileName() + ": " + create(ring, wanted.getValue(), file));
        }
      }
      return 0;
    } catch (RingBuilderException | IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }

  /// The replicas of each ring.
  private Map<String, Integer> rings() {
    if (policy < 0 || policy > MAX_POLICY) {
      throw new UserMistake("--policy-index " + policy + ": is not in 0.." + MAX_POLICY);
    }
    int replicas = erasure == null ? REPLICAS : SchemeFit.usualReplicas(erasure, hosts.size());
    Map<String, Integer> rings = new LinkedHashMap<>();
    for (String ring :
        List.of(Layout.ACCOUNT, Layout.CONTAINER, Layout.OBJECT, StoragePolicy.ringName(policy))) {
      boolean hasReplicatedBuckets = ring.equals(Layout.OBJECT) && policy != 0;
      int wanted =
          erasure == null || hasReplicatedBuckets
              ? replicas
              : FiveReplicas.ofRecords(erasure, hosts.size());
      rings.put(ring, Math.min(wanted, hosts.size() * disks.size()));
    }
    if (erasure != null) {
      Optional<String> lack =
          SchemeFit.lack(erasure, Collections.nCopies(hosts.size(), disks.size()));
      if (lack.isPresent()) {
        throw new UserMistake(lack.get());
      }
      rings.put(StoragePolicy.fragmentRingName(policy), erasure.fragments());
    }
    return rings;
  }

  /// @return what it has done
  private String create(String ring, int replicas, BuilderFile file)
      throws IOException, RingBuilderException {
    if (Files.exists(file.ringPath())) {
      return "exists, and stays as it is";
    }
    if (file.exists()) {
      // A new builder would lose the places of the data that this one knows.
      file.saveWithRing(file.load());
      return "written from its builder, which exists";
    }
    int devices = hosts.size() * disks.size();
    RingBuilder builder = RingBuilder.create(PART_POWER, replicas, minPartHours);
    int port = Ports.USUAL.of(ring);
    for (int i = 0; i < devices; i++) {
      int machine = i / disks.size();
      String disk = disks.get(i % disks.size());
      builder.add(
          RingDevice.of(
              new DeviceId(i), REGION, machine + 1, hosts.get(machine), port, disk, WEIGHT));
    }
    builder.rebalance(1, InstantSource.system());
    // There is no data yet, so nothing has moved.
    builder.pretendMinPartHoursPassed();
    file.saveWithRing(builder);
    return "made, with replicas: " + replicas + ", devices: " + devices;
  }
}
