package org.martlet.cli.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.bench.BenchReport.DiskRow;
import org.martlet.cli.bench.BenchReport.LinkRow;
import org.martlet.cli.bench.BenchReport.Load;
import org.martlet.cli.options.ClusterFile;
import org.martlet.cli.options.Numbers;
import org.martlet.cli.user.DefaultAccount;
import org.martlet.cli.user.ProxyAddress;
import org.martlet.cli.user.UserApi;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.json.Json;
import org.martlet.common.model.ByteSize;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.runtime.Failures;
import org.martlet.control.bench.BenchPage;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.status.StorageNodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `martlet bench`.
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description = {
      "Measure each disk, the network between machines, and PUTs and GETs through a proxy.",
      "It takes a minute, names the slowest part, and removes what it wrote. Clients are slower meanwhile."
    },
    footer = {
      "",
      "Exit code: 0 done; 1 something was not measured or not removed; 2 the command line is wrong, or no proxy answers."
    })
public final class BenchCommand implements Callable<Integer> {
  private static final int DONE = 0;
  private static final int INCOMPLETE = 1;
  private static final int NOT_BEGUN = 2;
  private static final int SMALL_CLIENTS = 32;
  private static final int LARGE_CLIENTS = 8;

  enum Part {
    DISKS,
    NETWORK,
    REQUESTS
  }

  @Mixin private ClusterFile clusterFile = new ClusterFile();

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "PART",
      description = "Some of disks, network and requests.")
  private List<Part> only = new ArrayList<>();

  @Option(
      names = "--seconds",
      converter = Numbers.WholeSeconds.class,
      paramLabel = "DURATION",
      description = "The time for each of the eight measurements, from 1 to 20 s; 5 s.")
  private int seconds = 5;

  @Option(
      names = "--account",
      paramLabel = "ACCOUNT",
      description = "Where to make the temporary bucket; default: the only account.")
  private @Nullable String account;

  @Option(
      names = "--proxy",
      paramLabel = "URL",
      description = "The proxy for the requests; default: this machine's.")
  private @Nullable URI proxy;

  @Option(names = "--json", description = "Print the results as JSON.")
  private boolean json;

  @Spec private CommandSpec spec = CommandSpec.create();

  private final List<DiskRow> disks = new ArrayList<>();
  private final List<LinkRow> links = new ArrayList<>();
  private final List<Load> loads = new ArrayList<>();
  private final List<String> faults = new CopyOnWriteArrayList<>();

  @Override
  public Integer call() {
    Logging.quiet();
    try {
      if (seconds < 1 || seconds > BenchPage.MAX_SECONDS) {
        throw new UserMistake("--seconds is from 1 to " + BenchPage.MAX_SECONDS);
      }
      Cluster cluster = ServerFiles.cluster(clusterFile.path());
      if (wants(Part.REQUESTS)) {
        measureAll(cluster);
      } else {
        measureHardware(cluster);
      }
      print(cluster);
      return faults.isEmpty() ? DONE : INCOMPLETE;
    } catch (UserMistake e) {
      tell("martlet: " + e.getMessage());
      return NOT_BEGUN;
    }
  }

  private boolean wants(Part part) {
    return only.isEmpty() || only.contains(part);
  }

  /// A wrong proxy or account shows before anything is measured.
  private void measureAll(Cluster cluster) {
    try (UserApi api = UserApi.asCluster(proxies(cluster), cluster.secret())) {
      String owner = new DefaultAccount(api).or(account);
      measureHardware(cluster);
      if (faults.isEmpty()) {
        measureRequests(new ScratchBucket(api.proxy(), api.accountKey(owner)), cluster);
      } else {
        fault("no requests are sent to a cluster in trouble; --only requests sends them anyway");
      }
    } catch (UserApi.Refused e) {
      fault("requests: " + e.getMessage());
    }
  }

  private List<ProxyAddress> proxies(Cluster cluster) {
    List<ProxyAddress> known = ProxyAddress.of(clusterFile.path(), cluster);
    URI named = proxy;
    if (named == null) {
      return known;
    }
    if (named.getHost() == null || !String.valueOf(named.getScheme()).matches("https?")) {
      throw new UserMistake("--proxy " + named + " is not of the form https://HOST:PORT");
    }
    return List.of(
        known.stream()
            .findFirst()
            .orElseGet(() -> new ProxyAddress(named, Optional.empty(), Optional.empty()))
            .at(named));
  }

  private void measureHardware(Cluster cluster) {
    Duration each = Duration.ofSeconds(seconds);
    try (StorageNodes nodes = new StorageNodes(cluster, BenchPage.patience(each).plusSeconds(10))) {
      HardwareBench bench = new HardwareBench(nodes, each, this::fault);
      if (wants(Part.DISKS)) {
        tell("disks: syncs, writes and reads, " + 3 * seconds + " s");
        disks.addAll(bench.disks());
      }
      if (wants(Part.NETWORK) && nodes.objectServers().size() == 1) {
        tell("network: nothing to measure with one machine");
      } else if (wants(Part.NETWORK)) {
        tell("network: each machine sends to the next, " + seconds + " s");
        links.addAll(bench.links());
      }
    }
  }

  private void measureRequests(ScratchBucket bucket, Cluster cluster) {
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> remove(bucket)));
    try {
      long room = Math.round(UploadRoom.of(cluster) / overhead(cluster));
      tell("requests: making the bucket " + bucket.name());
      bucket.create();
      int large = Math.clamp(room / RequestBench.LARGE, 1, LARGE_CLIENTS);
      putAndGet(bucket, RequestBench.SMALL, SMALL_CLIENTS, room);
      putAndGet(bucket, RequestBench.LARGE, large, room);
    } catch (IOException e) {
      fault("requests: " + Failures.reason(e));
    } finally {
      tell("requests: removing the bucket");
      remove(bucket);
    }
  }

  private void putAndGet(ScratchBucket bucket, int bytes, int clients, long room)
      throws IOException {
    RequestBench bench = new RequestBench(bucket, Duration.ofSeconds(seconds), bytes, clients);
    tell("requests: PUT of " + new ByteSize(bytes) + ", " + seconds + " s");
    loads.add(bench.puts(room));
    tell("requests: GET of " + new ByteSize(bytes) + ", " + seconds + " s");
    loads.add(bench.gets());
  }

  private void remove(ScratchBucket bucket) {
    try {
      bucket.close();
    } catch (IOException e) {
      fault(Failures.reason(e));
    }
  }

  private static double overhead(Cluster cluster) {
    StoragePolicy policy = cluster.policies().byDefault();
    return cluster.bodyRing(policy).current().replicaCount()
        / policy.erasure().map(Scheme::data).orElse(1);
  }

  private void print(Cluster cluster) {
    Optional<Long> uploads =
        loads.stream()
            .filter(load -> load.method().equals("PUT") && load.objectBytes() == RequestBench.LARGE)
            .map(Load::bytesPerSecond)
            .findFirst();
    Optional<String> slowest = new Bottleneck(disks, links, overhead(cluster)).name(uploads);
    BenchReport report = new BenchReport(disks, links, loads, faults, slowest);
    PrintWriter out = spec.commandLine().getOut();
    out.print(json ? Json.indented(report) + "\n" : "\n" + BenchSheet.of(report));
    out.flush();
  }

  private void fault(String what) {
    faults.add(what);
    tell("martlet: " + what);
  }

  private void tell(String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(Sheet.shown(line));
    err.flush();
  }
}
