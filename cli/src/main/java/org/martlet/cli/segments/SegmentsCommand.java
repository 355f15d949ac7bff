package org.martlet.cli.segments;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.martlet.background.backend.Backends;
import org.martlet.background.segments.SegmentScan;
import org.martlet.cli.options.ClusterFile;
import org.martlet.cli.options.GivenBucket;
import org.martlet.cli.options.Numbers;
import org.martlet.cli.user.ProxyAccounts;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.Platform;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.TimeText;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `martlet segments`: lists and removes unreferenced segments of large objects.
@Command(
    name = "segments",
    mixinStandardHelpOptions = true,
    description = {
      "Find orphaned segments: the objects of a bucket that no large object and no symlink of its"
          + " account refers to; earlier versions count, too. With --delete, remove them.",
      "Every object of the bucket counts as a segment: name a bucket that has nothing else,"
          + " such as videos_segments.",
      "With --parts, do the same for the parts of multipart uploads in all accounts. That is safe"
          + " while clients work."
    },
    footer = {
      "",
      "Exit code: 0 done; 1 some could not be removed; 2 something cannot be read, and the command"
          + " stopped removing, or the command line is wrong."
    })
public final class SegmentsCommand implements Callable<Integer> {
  private static final int DONE = 0;
  private static final int SOME_LEFT = 1;
  private static final int NOT_READ = 2;
  private static final int MAX_CONCURRENCY = 256;
  private static final Duration CONNECT = Duration.ofSeconds(2);

  @Parameters(
      paramLabel = GivenBucket.LABEL,
      arity = "0..1",
      description = "The bucket of segments; the default account is main.")
  private String name = "";

  @Option(
      names = "--parts",
      description = "In place of a bucket: the parts of multipart uploads, in the whole cluster.")
  private boolean parts;

  @Mixin private ClusterFile cluster = new ClusterFile();

  @Option(
      names = "--older-than",
      paramLabel = "TIME",
      description =
          "Leave alone segments that were written since this time, and others in the same folder:"
              + " an upload writes its segments first, and the object that refers to them last."
              + " E.g. \"12 h\"; 1 d, and with --parts 0 s.")
  private @Nullable String olderThan;

  @Option(names = "--delete", description = "Remove them, after they were listed.")
  private boolean delete;

  @Option(
      names = "--concurrency",
      paramLabel = "N",
      defaultValue = "16",
      description = "How many objects to read, or remove, at once; ${DEFAULT-VALUE}.")
  private int concurrency = 16;

  @Option(
      names = "--timeout",
      converter = Numbers.WholeSeconds.class,
      paramLabel = "DURATION",
      defaultValue = "10",
      description = "How long to wait for each answer of a device; ${DEFAULT-VALUE} s.")
  private int timeout = 10;

  @Option(
      names = "--json",
      description = "Print one JSON object per line: each segment, then the totals.")
  private boolean json;

  @Spec private CommandSpec spec = CommandSpec.create();

  private final Platform platform;

  public SegmentsCommand(Platform platform) {
    this.platform = platform;
  }

  @Override
  public Integer call() {
    Logging.quiet();
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    try {
      if (parts == !name.isEmpty()) {
        throw new UserMistake("give either a bucket such as main/videos_segments, or --parts");
      }
      Optional<ObjectPath> container = parts ? Optional.empty() : Optional.of(path());
      age();
      return run(
          container, ServerFiles.cluster(cluster.path(), platform), new SegmentLines(out, json));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return NOT_READ;
    } catch (UserMistake e) {
      err.println("martlet: " + e.getMessage());
      return NOT_READ;
    } catch (ReplicaFault e) {
      err.println(
          "martlet: "
              + e.getMessage()
              + "\n"
              + "Nothing (more) was removed: only if all replicas answer is it certain that no"
              + " object refers to a segment. Try again when 'martlet status' reports a healthy"
              + " cluster.");
      return NOT_READ;
    } finally {
      out.flush();
      err.flush();
    }
  }

  private ObjectPath path() {
    GivenBucket given = GivenBucket.parse(name);
    try {
      return ObjectPath.container(
          given.account().orElse(GivenBucket.FIRST_ACCOUNT), given.bucket());
    } catch (IllegalArgumentException e) {
      throw new UserMistake(name + " is not the name of a bucket: " + e.getMessage(), e);
    }
  }

  /// Checks the options. Ask again before each use: the age of a given time grows.
  private Duration age() {
    if (timeout < 1 || timeout > 86_400 || concurrency < 1 || concurrency > MAX_CONCURRENCY) {
      throw new UserMistake(
          "--timeout is from 1 to 86400 seconds, --concurrency from 1 to " + MAX_CONCURRENCY);
    }
    try {
      Instant now = Instant.now();
      Instant limit =
          TimeText.before(now, Objects.requireNonNullElse(olderThan, parts ? "0 s" : "1 d"));
      if (limit.isAfter(now)) {
        throw new UserMistake("--older-than takes no time in the future");
      }
      return Duration.between(limit, now);
    } catch (IllegalArgumentException e) {
      throw new UserMistake("--older-than: " + e.getMessage(), e);
    }
  }

  private int run(Optional<ObjectPath> named, Cluster known, SegmentLines lines)
      throws ReplicaFault, InterruptedException {
    InstantSource clock = known.timing();
    try (EventLoops loops = EventLoops.start();
        HttpClient client =
            platform.transport().apply(known.client(loops, new SimpleMeterRegistry()))) {
      Duration patience = Duration.ofSeconds(timeout);
      CallEnvironment wire =
          new CallEnvironment(
              client,
              known.signature(clock),
              new Timeouts(CONNECT, patience, patience),
              new Budget(0, 0, () -> 1, clock, Thread::sleep));
      if (named.isEmpty()) {
        AllParts all = new AllParts(known, wire, lines, spec.commandLine().getErr());
        all.run(age(), delete, concurrency, clock);
        return !all.isComplete() ? NOT_READ : all.left() == 0 ? DONE : SOME_LEFT;
      }
      AccountNames accounts = ProxyAccounts.of(known);
      String account = named.get().account();
      ObjectPath container =
          ObjectPath.container(accounts.stored(account), String.valueOf(named.get().container()));
      Backends backends = Backends.over(known.view(clock), wire, clock);
      SegmentScan scan =
          SegmentScan.of(backends, container, concurrency, clock)
              .orElseThrow(
                  () -> new UserMistake("there is no bucket " + name + accounts.doubt(account)));
      if (delete && scan.keepsVersions()) {
        throw new UserMistake(
            container
                + " keeps deleted objects as earlier versions, so nothing is removed from it");
      }
      scan.find(clock.instant().minus(age()), lines::segment);
      lines.found();
      if (!delete) {
        return DONE;
      }
      SegmentScan.Removed removed = scan.remove(segment -> true);
      lines.removed(removed);
      return removed.left() == 0 ? DONE : SOME_LEFT;
    }
  }
}
