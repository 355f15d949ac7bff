package org.martlet.replicator.fragment;

import com.google.common.hash.Hashing;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.DropResult;
import org.martlet.common.fragment.FragmentDigest;
import org.martlet.common.fragment.FragmentFrame;
import org.martlet.common.fragment.FragmentHint;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.FragmentsHere;
import org.martlet.common.fragment.FragmentsHere.Described;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.fragment.PageParser;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.replication.HashRange;

/// The fragments of one policy on a device in memory, with the conditions of a real device.
final class FakeFragments implements DeviceFragments {
  /// Not a divisor of the unit.
  private static final int CHUNK = 50_000;

  record Stored(Described described, byte[] bytes) {}

  final NavigableMap<FragmentName, Stored> stored = new TreeMap<>();

  /// Their next read breaks off before the last chunk, and removes them.
  final Set<FragmentName> rotten = new HashSet<>();

  final List<FragmentName> written = new ArrayList<>();
  final List<FragmentName> read = new ArrayList<>();
  boolean hasMemoryForPages = true;
  boolean full;

  /// How it refuses a write while it is full.
  ReplicaFault.Kind refusal = ReplicaFault.Kind.FULL;

  int openReads;
  long listed;

  private final Deque<FragmentHint> hints = new ArrayDeque<>();
  private final Map<BodyName, Instant> holds = new HashMap<>();
  private final Map<BodyName, Instant> pinnedUntil = new HashMap<>();
  private final SimNode node;
  private Instant started = Instant.EPOCH;

  FakeFragments(SimNode node) {
    this.node = node;
  }

  void restart() {
    hints.clear();
    holds.clear();
    pinnedUntil.clear();
    started = node.now();
  }

  void hold(BodyName body) {
    holds.put(body, node.now());
  }

  SortedMap<FragmentName, Stored> of(BodyName body) {
    return stored.subMap(body.fragment(0), body.fragment(Scheme.MAX_FRAGMENTS - 1));
  }

  void scrub() {
    new TreeSet<>(rotten).forEach(this::quarantine);
  }

  private void quarantine(FragmentName name) {
    if (rotten.contains(name)) {
      remove(name);
      hints.add(new FragmentHint(SimCluster.POLICY, name, FragmentHint.Reason.DAMAGED));
    }
  }

  void remove(FragmentName name) {
    stored.remove(name);
    rotten.remove(name);
  }

  private boolean belongsHere(FragmentName name) {
    return node.home(name.body()).equals(OptionalInt.of(name.index()));
  }

  @Override
  public List<FragmentDigest> digests(int policy, int partPower) {
    return digests(
        policy, partPower, IntStream.range(0, 1 << partPower).mapToObj(PartitionId::new).toList());
  }

  @Override
  public List<FragmentDigest> digests(
      int policy, int partPower, Collection<PartitionId> partitions) {
    Map<Long, FragmentDigest> sums = new TreeMap<>();
    for (FragmentName name : stored.keySet()) {
      PartitionId partition = name.body().hash().partition(partPower);
      if (partitions.contains(partition)) {
        sums.merge(
            (long) partition.value() * Scheme.MAX_FRAGMENTS + name.index(),
            new FragmentDigest(
                partition, name.index(), 1, new Digest(0, name.body().id().moment().offset())),
            (sum, one) ->
                new FragmentDigest(
                    partition, name.index(), sum.count() + 1, sum.digest().xor(one.digest())));
      }
    }
    return List.copyOf(sums.values());
  }

  @Override
  public List<ListedFragment> list(
      int policy, HashRange range, Optional<FragmentName> after, int limit) {
    List<ListedFragment> page =
        after.map(name -> stored.tailMap(name, false)).orElse(stored).keySet().stream()
            .filter(name -> range.contains(name.body().hash()))
            .limit(limit)
            .map(
                name ->
                    ListedFragment.of(
                        name.body().hash(), stored.get(name).described().body(), name.index()))
            .toList();
    listed += page.size();
    return page;
  }

  @Override
  public List<ListedFragment> listAll(
      int policy, List<HashRange> ranges, Optional<FragmentName> after, int limit) {
    for (int i = 1; i < ranges.size(); i++) {
      if (ranges.get(i - 1).last().compareTo(ranges.get(i).first()) >= 0) {
        throw new AssertionError("a server refuses ranges that do not ascend: " + ranges);
      }
    }
    List<ListedFragment> page = new ArrayList<>();
    ranges.forEach(range -> page.addAll(list(policy, range, after, limit - page.size())));
    return page;
  }

  @Override
  public FragmentsHere look(int policy, BodyName body) {
    return new FragmentsHere(
        of(body).keySet().stream().map(FragmentName::index).toList(),
        node.home(body),
        of(body).values().stream().map(Stored::described).findFirst());
  }

  @Override
  public Optional<Body> read(int policy, FragmentName name) {
    return Optional.ofNullable(stored.get(name)).map(found -> stream(name, found.bytes()));
  }

  private Body stream(FragmentName name, byte[] bytes) {
    read.add(name);
    AtomicInteger position = new AtomicInteger();
    openReads++;
    return Bodies.pulling(
        bytes.length,
        () -> {
          int length = Math.min(CHUNK, bytes.length - position.get());
          if (length < CHUNK && rotten.contains(name)) {
            quarantine(name);
            return CompletableFuture.failedFuture(new HttpFault(HttpFault.Kind.CLOSED, "damaged"));
          }
          return CompletableFuture.completedFuture(
              Chunk.of(bytes, position.getAndAdd(length), length));
        },
        () -> openReads--);
  }

  @Override
  public boolean write(ObjectPath owner, CodedBody body, int index, Body content)
      throws ReplicaFault {
    if (full) {
      throw new ReplicaFault(refusal, "full");
    }
    byte[] bytes;
    try {
      bytes = Bodies.readAll(content, Integer.MAX_VALUE).join();
    } catch (CompletionException e) {
      throw new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, "the body broke off", e);
    }
    if (Hashing.crc32c().hashBytes(bytes).asInt() != body.fragmentCrc(index)) {
      return false;
    }
    FragmentName name = new BodyName(SimBody.hash(owner), body.id()).fragment(index);
    stored.putIfAbsent(name, new Stored(new Described(owner, body), bytes));
    written.add(name);
    hold(name.body());
    if (!belongsHere(name)) {
      hints.add(new FragmentHint(body.policy(), name, FragmentHint.Reason.HANDOFF));
    }
    return true;
  }

  /// In the order of their ids, as on a disk that has never been repaired.
  @Override
  public void readPage(int policy, List<FragmentName> names, PageParser.Sink sink) {
    PageParser parser = new PageParser(sink);
    for (FragmentName name :
        names.stream().sorted(Comparator.comparing(one -> one.body().id())).toList()) {
      quarantine(name);
      Stored found = stored.get(name);
      if (found != null) {
        read.add(name);
        parser.accept(ByteBuffer.wrap(new FragmentFrame(name, found.described()).head()));
        for (int at = 0; at < found.bytes().length; at += CHUNK) {
          parser.accept(
              ByteBuffer.wrap(found.bytes(), at, Math.min(CHUNK, found.bytes().length - at)));
        }
      }
    }
  }

  @Override
  public List<Boolean> writePage(int policy, List<FragmentFrame.Whole> page) throws ReplicaFault {
    if (!hasMemoryForPages) {
      throw new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, "too many bodies are under way");
    }
    List<Boolean> results = new ArrayList<>();
    for (FragmentFrame.Whole one : page) {
      Described described = one.frame().described();
      int index = one.frame().name().index();
      results.add(write(described.owner(), described.body(), index, Body.of(one.bytes())));
    }
    return results;
  }

  @Override
  public List<Integer> pin(int policy, List<BodyName> bodies) {
    bodies.forEach(body -> pinnedUntil.put(body, node.now().plus(SimCluster.TIMES.pinLife())));
    return bodies.stream()
        .map(body -> of(body).keySet().stream().mapToInt(name -> 1 << name.index()).sum())
        .toList();
  }

  @Override
  public List<DropResult> dropGarbage(int policy, List<BodyName> bodies) {
    Instant lately = node.now().minus(SimCluster.TIMES.grace());
    return bodies.stream()
        .map(
            body ->
                drop(
                    of(body).keySet(),
                    holds.getOrDefault(body, started).isAfter(lately)
                        || pinnedUntil.getOrDefault(body, started).isAfter(node.now())))
        .toList();
  }

  @Override
  public List<DropResult> dropHandedOver(int policy, List<FragmentName> names) {
    return names.stream().map(name -> drop(Set.of(name), belongsHere(name))).toList();
  }

  private DropResult drop(Set<FragmentName> names, boolean keep) {
    if (keep) {
      return DropResult.KEPT;
    }
    for (FragmentName name : List.copyOf(names)) {
      if (stored.containsKey(name)) {
        remove(name);
        node.cluster.whenDropped.accept(node, name);
      }
    }
    return DropResult.GONE;
  }

  @Override
  public void hintMissed(int policy, List<FragmentName> names) {
    names.forEach(name -> hints.add(new FragmentHint(policy, name, FragmentHint.Reason.MISSED)));
  }

  @Override
  public List<FragmentHint> takeHints(int limit) {
    return Stream.generate(hints::poll).limit(Math.min(limit, hints.size())).toList();
  }
}
