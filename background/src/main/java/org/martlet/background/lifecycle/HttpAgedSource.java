package org.martlet.background.lifecycle;

import java.util.Optional;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Reply;
import org.martlet.common.http.QueryString;
import org.martlet.common.json.StrictJson;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.work.AgedObjects;
import org.martlet.common.work.AgedObjects.Aged;
import org.martlet.common.work.FoundContainers;
import org.martlet.common.work.Page;

/// A device's objects by age, over HTTP.
///
/// - Source: docs/internals/protocol/services.md.
public final class HttpAgedSource implements AgedSource {
  private static final int MAX_ANSWER = 16 << 20;
  private static final String AGED = "/replication/aged?";

  private final DeviceCalls calls;

  /// @param calls to the container service
  public HttpAgedSource(DeviceCalls calls) {
    this.calls = calls;
  }

  @Override
  public Page<FoundContainers.Found> containers(Optional<String> from, int limit)
      throws ReplicaFault {
    String path =
        "/replication/containers?digests=true&having=" + ListingAttributes.LIFECYCLE + "&limit=";
    return Page.get(calls, path + limit, "from", from, MAX_ANSWER, FoundContainers.class);
  }

  @Override
  public boolean index(ObjectPath container) throws ReplicaFault {
    return calls.post(
        AGED + name(container),
        new byte[0],
        MAX_ANSWER,
        answer -> answer.json(AgedObjects.Index.class).whole());
  }

  @Override
  public Page<Aged> aged(ObjectPath container, Wanted wanted, Optional<String> from, int limit)
      throws ReplicaFault {
    QueryString query =
        query(container, wanted)
            .add("prefix", wanted.prefix())
            .add("known", Boolean.toString(wanted.isKnown()))
            .add("missed", Long.toString(wanted.missed()))
            .add("limit", Integer.toString(limit));
    wanted.warmerThan().ifPresent(name -> query.add("warmer_than", name));
    Page<Aged> page = Page.get(calls, AGED + query, "after", from, MAX_ANSWER, AgedObjects.class);
    if (wanted.part() != Part.OBJECTS
        && page.items().stream().anyMatch(row -> row.version().isEmpty())) {
      throw calls.fault(
          ReplicaFault.Kind.PROTOCOL,
          "the answer is none: it tells of objects, but old versions were asked for");
    }
    return page;
  }

  /// Whether another replica of a container also says that an old version, or a delete marker, is
  /// among those that are wanted.
  ///
  /// @throws ReplicaFault also if it cannot tell yet
  static boolean isDue(
      Backends backends, RingDevice device, ObjectPath container, Wanted wanted, Aged listed)
      throws ReplicaFault {
    QueryString query =
        query(container, wanted).add("prefix", listed.name()).add("version", listed.version());
    return tells(backends, device, "GET", query, AgedObjects.Due.class).due();
  }

  /// Goes on making the index of another replica.
  ///
  /// @return whether it is whole
  static boolean index(Backends backends, RingDevice device, ObjectPath container)
      throws ReplicaFault {
    return tells(backends, device, "POST", name(container), AgedObjects.Index.class).whole();
  }

  private static <T> T tells(
      Backends backends, RingDevice device, String method, QueryString query, Class<T> type)
      throws ReplicaFault {
    Reply reply = backends.askDevice(device, method, AGED + query);
    try {
      if (reply.isSuccess()) {
        return StrictJson.read(reply.body(), type);
      }
    } catch (IllegalArgumentException e) {
      // The exception below reports it.
    }
    throw new ReplicaFault(
        ReplicaFault.Kind.UNAVAILABLE,
        Backends.name(device) + ": it does not tell yet which old versions are due");
  }

  private static QueryString query(ObjectPath container, Wanted wanted) {
    QueryString query =
        name(container)
            .add("last", Long.toString(wanted.last()))
            .add("least", Long.toString(wanted.least()))
            .add("most", Long.toString(wanted.most()));
    return switch (wanted.part()) {
      case OBJECTS -> query;
      case VERSIONS -> query.add("of", "older").add("newer", Integer.toString(wanted.newer()));
      case MARKERS -> query.add("of", "markers");
    };
  }

  private static QueryString name(ObjectPath container) {
    return QueryString.empty()
        .add("account", container.account())
        .add("container", String.valueOf(container.container()));
  }
}
