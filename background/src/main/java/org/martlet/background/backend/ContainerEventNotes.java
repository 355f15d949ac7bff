package org.martlet.background.backend;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.martlet.common.event.EventKind;
import org.martlet.common.event.EventNote;
import org.martlet.common.event.EventRules;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListingAttributes;

/// Reads the rules of containers, and remembers them for a minute.
///
/// - Threads: any; blocks.
public final class ContainerEventNotes implements EventNotes {
  private static final Duration REMEMBERED = Duration.ofMinutes(1);
  private static final int CONTAINERS = 10_000;

  private final Majorities majorities;
  private final InstantSource clock;
  private final Cache<ObjectPath, EventRules> known;

  public ContainerEventNotes(Backends backends, Ticker ticker, InstantSource clock) {
    this.majorities = new Majorities(backends);
    this.clock = clock;
    this.known =
        CacheBuilder.newBuilder()
            .ticker(ticker)
            .maximumSize(CONTAINERS)
            .expireAfterWrite(REMEMBERED)
            .build();
  }

  @Override
  public Optional<String> of(EventKind kind, ObjectPath object) throws ReplicaFault {
    ObjectPath container =
        ObjectPath.container(object.account(), String.valueOf(object.container()));
    EventRules rules;
    try {
      rules = known.get(container, () -> ask(container));
    } catch (ExecutionException e) {
      throw e.getCause() instanceof ReplicaFault fault
          ? fault
          : new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, container + ": " + e.getMessage(), e);
    }
    return rules
        .find(kind, String.valueOf(object.object()))
        .map(
            rule -> new EventNote(kind, rule.id(), rule.receiver(), "", "", "").at(clock.instant()))
        .map(EventNote::text);
  }

  private EventRules ask(ObjectPath container) throws ReplicaFault {
    return EventRules.parse(majorities.settings(container).get(ListingAttributes.EVENT_RULES));
  }
}
