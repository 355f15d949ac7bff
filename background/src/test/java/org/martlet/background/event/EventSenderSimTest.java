package org.martlet.background.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.background.FakeCluster;
import org.martlet.background.ServiceStatus;
import org.martlet.common.event.EventKind;
import org.martlet.common.event.EventNote;
import org.martlet.common.event.EventReceiver;
import org.martlet.common.event.Webhook;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.runtime.ManualClock;

/// Three replicas and a handoff, each with a sender, while devices and the receiver come and go.
@Tag("slow")
class EventSenderSimTest {
  private static final int DEVICES = 5;
  private static final int HANDOFF = 3;

  private final ManualClock clock = new ManualClock(Instant.ofEpochSecond(1_800_000_000));
  private final FakeCluster cluster = new FakeCluster();
  private final List<Queue> queues = new ArrayList<>();
  private final List<EventSender> senders = new ArrayList<>();
  private final Map<String, Integer> received = new HashMap<>();
  private boolean receiverUp = true;
  private Set<String> disliked = Set.of();

  /// The queue of a device, as an object server keeps it.
  private final class Queue implements EventSource {
    private final TreeMap<Long, QueuedEvent> waiting = new TreeMap<>();
    private final Set<String> taken = new HashSet<>();
    private long sequence;
    private boolean up = true;

    private void mustBeUp() throws ReplicaFault {
      if (!up) {
        throw new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, "down");
      }
    }

    @Override
    public Page<QueuedEvent> waiting(long after, int limit) throws ReplicaFault {
      mustBeUp();
      List<Map.Entry<Long, QueuedEvent>> page =
          waiting.tailMap(after, false).entrySet().stream().limit(limit).toList();
      return new Page<>(
          page.stream().map(Map.Entry::getValue).toList(),
          page.isEmpty() ? after : page.getLast().getKey(),
          page.size() < limit);
    }

    @Override
    public void take(List<String> ids) throws ReplicaFault {
      mustBeUp();
      taken.addAll(ids);
      waiting.values().removeIf(event -> ids.contains(event.id()));
    }

    @Override
    public List<Knowledge> compare(List<String> ids) throws ReplicaFault {
      mustBeUp();
      Set<String> here = new HashSet<>();
      waiting.values().forEach(event -> here.add(event.id()));
      return ids.stream()
          .map(
              id ->
                  here.contains(id)
                      ? Knowledge.WAITING
                      : taken.contains(id) ? Knowledge.TAKEN : Knowledge.UNKNOWN)
          .toList();
    }
  }

  private void start(int limit) {
    EventReceiver receiver =
        new EventReceiver(
            "audit",
            URI.create("http://127.0.0.1:1/"),
            Optional.empty(),
            Optional.empty(),
            EventReceiver.Format.AMAZON,
            Duration.ofSeconds(1),
            Duration.ofSeconds(1),
            1,
            limit,
            Duration.ofDays(7));
    for (int i = 0; i < DEVICES; i++) {
      queues.add(new Queue());
    }
    Turns turns = new Turns(cluster.backends(), peer -> queues.get(peer.id().value()), clock);
    for (int i = 0; i < DEVICES; i++) {
      senders.add(
          new EventSender(
              receiver,
              this::receive,
              turns,
              (object, etag) -> Optional.empty(),
              List.of(cluster.local(i, queues.get(i))),
              clock));
    }
  }

  private void receive(byte[] message) throws Webhook.Refusal {
    String text = new String(message, StandardCharsets.UTF_8);
    if (!receiverUp) {
      throw new Webhook.Refusal(false, "down");
    }
    String key = text.replaceAll(".*\"key\":\"([^\"]*)\".*", "$1");
    if (disliked.contains(key)) {
      throw new Webhook.Refusal(true, "it answers 400");
    }
    received.merge(key, 1, Integer::sum);
  }

  private void happen(String name, List<Integer> devices) {
    EventNote note = new EventNote(EventKind.CREATED_BY_PUT, "r", "audit", "u", "a", "tx");
    QueuedEvent event =
        new QueuedEvent(
            name,
            ObjectPath.object("a", "c", name),
            0,
            Timestamp.of(clock.instant()),
            Optional.of(note),
            Map.of("Size", "1", "Etag", "x"));
    devices.forEach(device -> queues.get(device).waiting.put(++queues.get(device).sequence, event));
  }

  private void pass() {
    for (int i = 0; i < DEVICES; i++) {
      if (queues.get(i).up) {
        senders.get(i).pass();
      }
    }
    clock.advance(Duration.ofSeconds(1));
  }

  private void settle() {
    for (int i = 0; i < 200; i++) {
      pass();
    }
  }

  @Test
  void eachEventComesOnceWhenNothingFails() {
    start(1000);
    for (int i = 0; i < 50; i++) {
      happen("o" + i, i % 5 == 0 ? List.of(0, 1, HANDOFF) : List.of(0, 1, 2));
      pass();
    }
    settle();
    assertThat(received).hasSize(50).allSatisfy((key, times) -> assertThat(times).isEqualTo(1));
    assertThat(queues).allSatisfy(queue -> assertThat(queue.waiting).isEmpty());
  }

  @Test
  void noEventIsLostWhateverIsDownForAWhile() {
    for (int seed = 0; seed < 30; seed++) {
      EventSenderSimTest world = new EventSenderSimTest();
      world.start(10_000);
      Random random = new Random(seed);
      int events = 0;
      for (int step = 0; step < 150; step++) {
        Queue one = world.queues.get(random.nextInt(DEVICES));
        one.up = !one.up || random.nextInt(3) > 0;
        world.receiverUp = random.nextInt(4) > 0;
        List<Integer> takers =
            java.util.stream.IntStream.range(0, DEVICES)
                .filter(i -> world.queues.get(i).up)
                .boxed()
                .toList();
        if (takers.size() > 1) {
          world.happen("o" + events++, takers.subList(0, 2));
        }
        world.pass();
      }
      world.receiverUp = true;
      world.queues.forEach(queue -> queue.up = true);
      world.settle();
      assertThat(world.received).as("seed %d", seed).hasSize(events);
      assertThat(world.queues).allSatisfy(queue -> assertThat(queue.waiting).isEmpty());
    }
  }

  @Test
  void aDeviceThatNeverComesBackIsStoodInFor() {
    start(1000);
    happen("o", List.of(0, 1, 2));
    queues.get(0).up = false;
    settle();
    assertThat(received).isEqualTo(Map.of("o", 1));
  }

  @Test
  void aReceiverThatIsDownCostsNoMoreThanItsLimitAndIsTold() {
    start(10);
    receiverUp = false;
    for (int i = 0; i < 30; i++) {
      happen("o" + i, List.of(0, 1, 2));
      pass();
    }
    assertThat(queues.get(0).waiting).hasSize(10);
    ServiceStatus status = senders.getFirst().status();
    assertThat(status.left()).isEqualTo(10);
    assertThat(status.errors()).isPositive();
    assertThat(status.lastError()).contains("audit: down");
    assertThat(senders.getFirst().dropped()).isEqualTo(20);
    assertThat(senders.getFirst().age()).isGreaterThan(Duration.ofSeconds(20));
    receiverUp = true;
    settle();
    assertThat(received).hasSize(10).containsKey("o0");
  }

  @Test
  void whatAReceiverDoesNotTakeKeepsBackNothingElse() {
    start(1000);
    disliked = Set.of("bad");
    happen("bad", List.of(0, 1, 2));
    happen("good", List.of(0, 1, 2));
    pass();
    assertThat(received).isEqualTo(Map.of("good", 1));
    disliked = Set.of();
    settle();
    assertThat(received).isEqualTo(Map.of("good", 1, "bad", 1));
  }

  @Test
  void theAgeOfAnExpirationCountsFromTheRemovalAndNotFromItsClock() {
    start(1000);
    receiverUp = false;
    EventNote note = new EventNote(EventKind.EXPIRED, "r", "audit", "", "", "").at(clock.instant());
    Timestamp old = Timestamp.of(clock.instant().minus(Duration.ofDays(8)));
    QueuedEvent event =
        new QueuedEvent("o", ObjectPath.object("a", "c", "o"), 0, old, Optional.of(note), Map.of());
    assertThat(
            EventMessage.of(event, EventReceiver.Format.AMAZON, (object, etag) -> Optional.empty()))
        .asString()
        .contains("\"eventTime\":\"2027-01-15T08:00:00.000Z");
    queues.getFirst().waiting.put(1L, event);
    pass();
    receiverUp = true;
    settle();
    assertThat(received).isEqualTo(Map.of("o", 1));
  }
}
