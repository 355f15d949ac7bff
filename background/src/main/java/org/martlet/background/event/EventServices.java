package org.martlet.background.event;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.martlet.background.LocalDevice;
import org.martlet.background.Service;
import org.martlet.background.backend.Backends;
import org.martlet.common.event.EventReceiver;
import org.martlet.common.event.HttpWebhook;
import org.martlet.common.ring.RingDevice;

/// Makes the services that send events: one for each receiver, so that no receiver waits for
/// another.
public final class EventServices {
  private EventServices() {}

  /// Everything that the services use.
  ///
  /// @param devices of this node with objects
  /// @param peers the queue of any device
  /// @param tls the trusted authorities; by default those of Java
  public record Environment(
      Backends backends,
      Iterable<LocalDevice<EventSource>> devices,
      Function<RingDevice, EventSource> peers,
      SealedEtags etags,
      Optional<SSLContext> tls,
      InstantSource clock,
      MeterRegistry metrics) {}

  public static List<Service> of(List<EventReceiver> receivers, Environment around) {
    Turns turns = new Turns(around.backends, around.peers, around.clock);
    List<Service> services = new ArrayList<>();
    for (EventReceiver receiver : receivers) {
      EventSender sender =
          new EventSender(
              receiver,
              new HttpWebhook(receiver, around.tls),
              turns,
              around.etags,
              around.devices,
              around.clock);
      register(sender, around.metrics);
      services.add(sender);
    }
    services.add(
        new UnclaimedEvents(
            receivers.stream().map(EventReceiver::name).collect(Collectors.toSet()),
            around.devices,
            around.clock));
    return services;
  }

  private static void register(EventSender sender, MeterRegistry metrics) {
    Gauge.builder("martlet.events.waiting", sender, EventSender::waiting)
        .description("events that wait on this node's devices for a receiver")
        .tag("receiver", sender.receiver())
        .register(metrics);
    Gauge.builder("martlet.events.oldest.age", sender, of -> of.age().toMillis() / 1e3)
        .description("age of the oldest event that waits for the receiver")
        .baseUnit("seconds")
        .tag("receiver", sender.receiver())
        .register(metrics);
    FunctionCounter.builder("martlet.events.failures", sender, EventSender::failures)
        .description("failed attempts to send an event")
        .tag("receiver", sender.receiver())
        .register(metrics);
    FunctionCounter.builder("martlet.events.dropped", sender, EventSender::dropped)
        .description("events dropped because too many were waiting, or they waited too long")
        .tag("receiver", sender.receiver())
        .register(metrics);
  }
}
