package org.martlet.clusterclient.scan;

import com.google.common.base.Throwables;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.budget.Priority;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;

/// Asks many devices at once. One that fails counts as silent from then on.
///
/// - Threads: any; blocks.
public final class Devices {
  /// The most bytes of any answer.
  public static final int MAX_ANSWER = UpdateBatch.MAX_BYTES;

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final StorageCluster cluster;
  private final Priority priority;
  private final Duration patience;
  private final boolean needsMajorities;
  private final Map<String, ReplicaFault> silent = new ConcurrentSkipListMap<>();

  public interface Question<T> {
    T ask(RingDevice device, DeviceCalls calls) throws ReplicaFault;
  }

  public Devices(StorageCluster cluster, Priority priority) {
    this(cluster, priority, PATIENCE, true);
  }

  private Devices(
      StorageCluster cluster, Priority priority, Duration patience, boolean needsMajorities) {
    this.cluster = cluster;
    this.priority = priority;
    this.patience = patience;
    this.needsMajorities = needsMajorities;
  }

  /// For a request that somebody waits for: a device that is late or failing is silent from the
  /// start, and any number of answers will do.
  public static Devices withinReach(StorageCluster cluster, Duration patience) {
    return new Devices(cluster, Priority.UNPACED, patience, false);
  }

  public StorageCluster cluster() {
    return cluster;
  }

  /// The present ring, and those whose data is still moving.
  public static List<Ring> rings(RingHolder holder) {
    return Stream.concat(Stream.of(holder.current()), holder.previous().stream()).toList();
  }

  /// The devices of these, each once.
  public static List<RingDevice> of(RingHolder holder) {
    Map<String, RingDevice> all = new TreeMap<>();
    rings(holder)
        .forEach(
            ring ->
                ring.devices().forEach(device -> all.putIfAbsent(BackendNode.key(device), device)));
    return List.copyOf(all.values());
  }

  /// The primaries of each partition of these.
  public static Stream<List<RingDevice>> partitions(RingHolder holder) {
    return rings(holder).stream()
        .flatMap(
            ring ->
                IntStream.range(0, ring.partitionCount())
                    .mapToObj(number -> ring.primaries(new PartitionId(number))));
  }

  /// Half of the primaries are enough to meet every majority.
  public static boolean meetEveryMajority(List<RingDevice> primaries, Predicate<RingDevice> which) {
    return 2 * primaries.stream().filter(which).count() >= primaries.size();
  }

  /// Each item under all of its primaries.
  public static <T> ListMultimap<RingDevice, T> byPrimary(
      Collection<T> items, Function<T, Placement> places) {
    ListMultimap<RingDevice, T> sorted = ArrayListMultimap.create();
    items.forEach(
        item -> places.apply(item).members().forEach(node -> sorted.put(node.device(), item)));
    return sorted;
  }

  public DeviceCalls calls(RingDevice device) {
    return cluster.client().calls(node(device), patience).at(priority);
  }

  private static BackendNode node(RingDevice device) {
    return new BackendNode(device, new PartitionId(0), false);
  }

  /// The answers of those that are not silent.
  @CanIgnoreReturnValue
  public <T> Map<RingDevice, T> ask(Collection<RingDevice> devices, Question<T> question)
      throws InterruptedException {
    for (RingDevice device : devices) {
      if (!needsMajorities && !cluster.client().isPunctual(node(device))) {
        String key = BackendNode.key(device);
        silent.put(
            key, new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, key + " is late or failing"));
      }
    }
    List<RingDevice> asked = devices.stream().filter(this::answers).toList();
    Map<RingDevice, T> answers = new HashMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<T>> results =
          threads.invokeAll(
              asked.stream()
                  .<Callable<T>>map(device -> () -> question.ask(device, calls(device)))
                  .toList());
      for (int i = 0; i < asked.size(); i++) {
        Future<T> result = results.get(i);
        if (result.state() == Future.State.SUCCESS) {
          answers.put(asked.get(i), result.resultNow());
        } else if (result.exceptionNow() instanceof ReplicaFault fault) {
          silent.put(BackendNode.key(asked.get(i)), fault);
        } else {
          Throwables.throwIfUnchecked(result.exceptionNow());
        }
      }
    }
    return answers;
  }

  public boolean answers(RingDevice device) {
    return !silent.containsKey(BackendNode.key(device));
  }

  /// As `host:port/device`.
  public Set<String> silent() {
    return silent.keySet();
  }

  /// @throws ReplicaFault that of one of them that is silent
  public void mustAllAnswer(Collection<RingDevice> devices) throws ReplicaFault {
    for (RingDevice device : devices) {
      ReplicaFault fault = silent.get(BackendNode.key(device));
      if (fault != null) {
        throw fault;
      }
    }
  }

  /// @throws ReplicaFault if only silent devices may have an acknowledged write
  public void mustMeetEveryMajority(RingHolder holder) throws ReplicaFault {
    mustMeetEveryMajority(holder, device -> true);
  }

  /// @param votes false for a device whose answer counts only if all primaries answer
  void mustMeetEveryMajority(RingHolder holder, Predicate<RingDevice> votes) throws ReplicaFault {
    if (!needsMajorities || of(holder).stream().allMatch(this::answers)) {
      return;
    }
    for (List<RingDevice> primaries :
        partitions(holder)
            .filter(some -> !meetEveryMajority(some, votes.and(this::answers)))
            .toList()) {
      mustAllAnswer(primaries);
    }
  }
}
