package org.martlet.background.event;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.martlet.background.backend.HttpQueue;
import org.martlet.common.event.EventNote;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.work.QueuePage;

/// The queue of a device, over HTTP.
public final class HttpEventSource extends HttpQueue<QueuedEvent> implements EventSource {
  private static final String NOTE = "Event";

  public HttpEventSource(DeviceCalls calls) {
    super(calls, QueuePage.EVENT, entry -> Optional.of(event(entry)));
  }

  private static QueuedEvent event(QueuePage.Entry entry) {
    Map<String, String> facts = new HashMap<>(entry.headers());
    Optional<EventNote> note = EventNote.parse(facts.getOrDefault(NOTE, ""));
    facts.remove(NOTE);
    ObjectPath path =
        entry
            .object()
            .orElseThrow(
                () -> new IllegalArgumentException("not an object's path: " + entry.path()));
    return new QueuedEvent(entry.id(), path, entry.policy(), entry.at(), note, facts);
  }

  @Override
  public List<Knowledge> compare(List<String> ids) throws ReplicaFault {
    return post(
        "/replication/queued",
        ids,
        answer -> {
          List<Knowledge> known =
              new String(answer.body(), StandardCharsets.US_ASCII)
                  .lines()
                  .map(word -> Knowledge.valueOf(word.toUpperCase(Locale.ROOT)))
                  .toList();
          if (known.size() != ids.size()) {
            throw new IllegalArgumentException(known.size() + " answers to " + ids.size());
          }
          return known;
        });
  }
}
