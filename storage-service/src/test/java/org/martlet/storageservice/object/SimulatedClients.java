package org.martlet.storageservice.object;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.martlet.clusterclient.backend.RegisterDevices;
import org.martlet.clusterclient.backend.SimulatedNetwork;
import org.martlet.clusterclient.backend.SimulatedNetwork.Answers;
import org.martlet.clusterclient.backend.Timeline;
import org.martlet.common.history.Condition;
import org.martlet.common.history.History;
import org.martlet.common.history.History.Change;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.ring.RingHolder;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.SimulatedFaults.Weather;
import org.martlet.storageservice.object.SimulatedProxy.Seen;

/// One seed's run: clients of three proxies work on a few objects, and record what they are told.
///
/// An object is two registers, its content and its note. A PUT and a DELETE write both, and a POST
/// writes the note if there is an object.
final class SimulatedClients {
  private static final int PROXIES = 3;
  private static final int REQUESTS = 30;

  /// All writes of this object have a condition, and others have some only if writes are mixed.
  private static final String EXCLUSIVE = "o1";

  final History history;
  final RegisterDevices devices;

  /// The requests without a condition that were sent, and those of them that got 503.
  int plain;

  final List<String> unavailable = new ArrayList<>();

  final Timeline time = new Timeline();
  private final Random random;
  private final Weather weather;
  private final SimulatedNetwork network;
  private final SimulatedFaults faults;
  private final List<RingHolder> rings = new ArrayList<>();
  private final List<SimulatedProxy> proxies = new ArrayList<>();
  private final Map<String, String> lastRead = new HashMap<>();
  private final int names;
  private final int longestRestMicros;
  private final int skewMillis;

  /// Then most requests meet a proxy that knows nothing yet about names and devices.
  private final boolean hasManyProxies;

  private int requests;
  private boolean mixesWrites;
  private Versioning versioning = Versioning.NEVER;

  /// @param answers what the devices answer, truly or not
  SimulatedClients(long seed, Weather weather, Function<RegisterDevices, Answers> answers) {
    this.random = new Random(new Random(seed).nextLong());
    this.weather = weather;
    this.history = new History(time::nanos);
    this.names = 1 + random.nextInt(3);
    this.longestRestMicros = oneOf(1_000, 10_000, 50_000);
    this.skewMillis = oneOf(1, 20, 5_000);
    this.hasManyProxies = weather != Weather.ONE_AWAY && random.nextBoolean();
    this.devices = new RegisterDevices(seed, time);
    int lost = weather == Weather.STORM ? oneOf(0, 2, 8) : 0;
    this.network = new SimulatedNetwork(time, random, devices, answers.apply(devices), lost);
    this.faults = new SimulatedFaults(weather, time, random, devices, network, rings);
    for (int i = 0; i < PROXIES; i++) {
      rings.add(devices.holder());
      proxies.add(start(i));
    }
  }

  private int oneOf(int... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private SimulatedProxy start(int number) {
    Duration skew = Duration.ofMillis(random.nextInt(-skewMillis, skewMillis));
    return new SimulatedProxy(network, time, rings.get(number), skew, random);
  }

  /// Conditional writes race with plain ones.
  SimulatedClients mixingWrites() {
    mixesWrites = true;
    return this;
  }

  /// Each write adds a version. The devices keep only the newest, so nobody changes a note.
  SimulatedClients keepingVersions() {
    versioning = Versioning.ON;
    return this;
  }

  SimulatedClients run() throws InterruptedException {
    List<Timeline.Task> clients = new ArrayList<>();
    for (int i = random.nextInt(3, 7); i > 0; i--) {
      clients.add(this::client);
    }
    time.run(clients);
    return this;
  }

  private void client() throws InterruptedException {
    for (int i = 0; i < REQUESTS; i++) {
      time.sleep(Duration.ofNanos(1000L * random.nextInt(1, longestRestMicros)));
      int number = random.nextInt(PROXIES);
      if (proxies.get(number).link.isDead() || (hasManyProxies && random.nextBoolean())) {
        proxies.set(number, start(number));
      }
      Request request = new Request(number);
      faults.began(request.id);
      request.send();
      faults.ended(request.id);
      if (request.hasFailed) {
        time.sleep(Duration.ofMillis(random.nextInt(1000)));
      }
    }
  }

  private final class Request {
    private final String id = "r" + ++requests;
    private final String name = "o" + random.nextInt(names);
    private final String note = "the note of " + name;
    private final SimulatedProxy proxy;
    private final String who;
    private final ObjectTarget target;
    private boolean hasFailed;

    Request(int number) {
      this.proxy = proxies.get(number);
      this.who = id + " via proxy " + number;
      this.target = new ObjectTarget(ObjectPath.object("a", "c", name), 0, id, false, versioning);
    }

    void send() throws InterruptedException {
      int dice = random.nextInt(20);
      if (dice < 10) {
        read(dice < 7 ? Reading.content() : Reading.head());
        return;
      }
      if (weather == Weather.STORM && random.nextInt(12) == 0) {
        proxy.link.dieAfter(random.nextInt(6));
      }
      String content = random.nextInt(4) == 0 ? id + "-streamed" : id;
      if (name.equals(EXCLUSIVE) || (mixesWrites && dice >= 17)) {
        replaceWhatWasRead(random.nextInt(4) == 0 ? null : content);
      } else if (dice < 16) {
        change(
            "PUT",
            () -> proxy.put(target, content, Optional.empty()),
            history.write(who, name, content),
            history.write(who, note, content));
      } else if (dice < 18 || target.keepsVersions()) {
        change(
            "DELETE",
            () -> proxy.delete(target, Optional.empty()),
            history.delete(who, name),
            history.delete(who, note));
      } else {
        change(
            "POST",
            () -> proxy.post(target, id),
            history.writeIf(who, note, Condition.PRESENT, id));
      }
    }

    private void read(Reading how) throws InterruptedException {
      History.Read read = history.read(who);
      plain++;
      try {
        Optional<Seen> seen = proxy.read(target, how);
        lastRead.put(name, seen.map(Seen::content).orElse(null));
        read.saw(name, lastRead.get(name));
        read.saw(note, seen.map(Seen::note).orElse(null));
      } catch (Failure failure) {
        unavailable(how.withBody() ? "GET" : "HEAD", failure);
      }
    }

    private void change(String method, Timeline.Task work, Change... changes)
        throws InterruptedException {
      plain++;
      try {
        work.run();
        List.of(changes).forEach(Change::done);
      } catch (Failure failure) {
        if (failure.kind() == Failure.Kind.MISSING) {
          List.of(changes).forEach(Change::refused);
        } else {
          unavailable(method, failure);
          List.of(changes).forEach(Change::unknown);
        }
      }
    }

    private void unavailable(String method, Failure failure) {
      if (failure.kind() != Failure.Kind.UNAVAILABLE) {
        throw failure;
      }
      hasFailed = true;
      unavailable.add(method + " " + who);
    }

    /// @param content null to delete
    private void replaceWhatWasRead(String content) throws InterruptedException {
      String old = lastRead.get(name);
      Optional<WriteCondition> condition =
          Optional.of(old == null ? WriteCondition.ABSENT : WriteCondition.is(old));
      Change ofContent = history.writeIf(who, name, Condition.is(old), content);
      Change ofNote =
          content == null ? history.delete(who, note) : history.write(who, note, content);
      try {
        if (content == null) {
          proxy.delete(target, condition);
        } else {
          proxy.put(target, content, condition);
        }
        ofContent.done();
        ofNote.done();
      } catch (Failure failure) {
        switch (failure.kind()) {
          case CONDITION, MISSING -> ofContent.refused();
          case RIVAL -> ofContent.notDone();
          case UNAVAILABLE -> {
            ofContent.unknown();
            ofNote.unknown();
            return;
          }
          default -> throw failure;
        }
        ofNote.notDone();
      }
    }
  }
}
