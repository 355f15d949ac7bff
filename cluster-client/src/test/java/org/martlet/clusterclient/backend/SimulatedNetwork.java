package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.PathHasher;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.ring.RingHolder;

/// Carries messages between proxies and [RegisterDevices] on a [Timeline]. Each takes a time of its
/// own, so they overtake each other. Some are lost, and devices may be down or paused.
public final class SimulatedNetwork {
  /// What a device answers; a test can make it lie.
  public interface Answers {
    Response of(String device, Request request, byte[] body);
  }

  public static final PathHasher HASHER = RegisterDevice.HASHER;

  private static final int MAX_BODY = 1 << 16;

  private final Timeline time;
  private final Random random;
  private final RegisterDevices devices;
  private final Answers answers;
  private final int lostInHundred;
  private final Set<String> down = new HashSet<>();

  /// The messages that wait for each paused device.
  private final Map<String, List<Runnable>> paused = new HashMap<>();

  public SimulatedNetwork(
      Timeline time, Random random, RegisterDevices devices, Answers answers, int lostInHundred) {
    this.time = time;
    this.random = random;
    this.devices = devices;
    this.answers = answers;
    this.lostInHundred = lostInHundred;
  }

  /// It refuses connections, and those that it has break.
  public void stop(String device) {
    down.add(device);
  }

  /// It does nothing, and later works through all that was sent to it.
  public void pause(String device) {
    paused.putIfAbsent(device, new ArrayList<>());
  }

  public void resume(String device) {
    if (down.remove(device)) {
      devices.restart(device);
    }
    List<Runnable> waiting = paused.remove(device);
    if (waiting != null) {
      waiting.forEach(message -> time.after(latency(), message));
    }
  }

  private Duration latency() {
    int longest = random.nextInt(12) == 0 ? 40_000 : 2_000;
    return Duration.ofNanos(1000L * random.nextInt(100, longest));
  }

  /// A proxy's view of any simulated devices, with the default timeouts and strong consistency.
  public static StorageCluster cluster(
      HttpClient transport,
      Timeline time,
      Random random,
      RingHolder rings,
      InstantSource clock,
      MissedCopies missed) {
    return cluster(transport, time, random, rings, clock, missed, Topology.UNKNOWN);
  }

  public static StorageCluster cluster(
      HttpClient transport,
      Timeline time,
      Random random,
      RingHolder rings,
      InstantSource clock,
      MissedCopies missed,
      Topology topology) {
    BackendConfig config = BackendConfig.defaults();
    ErrorLimiter limiter = new ErrorLimiter(config.errorLimit(), config.errorInterval(), clock);
    return RegisterDevices.cluster(
        new BackendClient(
            transport,
            BackendSignature.none(clock),
            limiter,
            config,
            time,
            topology,
            new DeviceAnswers(time::nanos)),
        rings,
        new WithoutMajority(StoragePolicies.single(Consistency.STRONG), clock),
        new ReadOrder(time, () -> random),
        missed);
  }

  /// A proxy's connections.
  public final class Link implements HttpClient {
    private int messagesLeft = Integer.MAX_VALUE;

    public StorageCluster cluster(RingHolder rings, InstantSource clock) {
      return SimulatedNetwork.cluster(
          this,
          time,
          random,
          rings,
          clock,
          (witness, policy, hash) -> hint(witness.device().device()));
    }

    private void hint(String witness) {
      if (!isDead()) {
        time.after(Duration.ofMillis(100), () -> devices.repair(witness));
      }
    }

    /// The proxy sends so many more messages, and dies.
    public void dieAfter(int messages) {
      messagesLeft = Math.min(messagesLeft, messages);
    }

    public boolean isDead() {
      return messagesLeft < 0;
    }

    @Override
    public boolean isConnected(Endpoint to) {
      return down.stream().noneMatch(device -> to.host().endsWith(device.substring(1)));
    }

    @Override
    public Call send(Endpoint to, Request request, Timeouts timeouts) {
      Exchange exchange = new Exchange(this, request, timeouts);
      exchange.proceed();
      return exchange;
    }

    @Override
    public Upload open(Endpoint to, Request request, Timeouts timeouts) {
      Exchange exchange = new Exchange(this, request, timeouts);
      exchange.askForConsent();
      return exchange;
    }

    @Override
    public void close() {}
  }

  private final class Exchange extends FakeExchange {
    private final Link link;
    private final Request request;
    private final Timeouts timeouts;
    private final String device;

    Exchange(Link link, Request request, Timeouts timeouts) {
      this.link = link;
      this.request = request;
      this.timeouts = timeouts;
      this.device = RegisterDevices.addressee(request);
    }

    void askForConsent() {
      toDevice(
          consent,
          () ->
              devices
                  .beforeBody(device, request)
                  .ifPresentOrElse(this::answer, () -> carry(() -> consent.complete(true))));
    }

    @Override
    public void proceed() {
      Bodies.readAll(request.body(), MAX_BODY)
          .thenAccept(body -> toDevice(response, () -> answer(answers.of(device, request, body))));
    }

    private void toDevice(CompletableFuture<?> awaited, Runnable arrival) {
      if (--link.messagesLeft < 0) {
        time.after(latency(), () -> fail(HttpFault.Kind.CLOSED));
        return;
      }
      time.after(
          timeouts.response(),
          () -> {
            if (!awaited.isDone()) {
              fail(HttpFault.Kind.TIMEOUT);
            }
          });
      boolean isRefused = down.contains(device);
      carry(isRefused ? () -> fail(HttpFault.Kind.CONNECT) : () -> arrive(arrival));
    }

    private void arrive(Runnable arrival) {
      if (paused.containsKey(device)) {
        paused.get(device).add(arrival);
      } else if (down.contains(device)) {
        fail(HttpFault.Kind.CLOSED);
      } else {
        arrival.run();
      }
    }

    private void answer(Response answer) {
      carry(
          () -> {
            if (down.contains(device)) {
              fail(HttpFault.Kind.CLOSED);
            }
            respond(answer);
          });
    }

    /// A message that is lost may break its connection, and may still arrive after that.
    private void carry(Runnable arrival) {
      if (random.nextInt(100) >= lostInHundred) {
        time.after(latency(), arrival);
      } else if (random.nextInt(4) > 0) {
        time.after(latency(), () -> fail(HttpFault.Kind.CLOSED));
        if (random.nextBoolean()) {
          time.after(latency().multipliedBy(20), arrival);
        }
      }
    }
  }
}
