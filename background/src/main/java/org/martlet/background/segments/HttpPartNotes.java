package org.martlet.background.segments;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.common.fragment.BodyReferences.Note;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.LedgerMark;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The notes in the queue of a device, over HTTP. Its other entries are left alone.
public final class HttpPartNotes implements PartNotes {
  private static final int MAX_ANSWER = 32 << 20;
  private static final int MAX_WORD = 16;

  private final DeviceCalls calls;

  /// @param calls to the object service
  public HttpPartNotes(DeviceCalls calls) {
    this.calls = calls;
  }

  @Override
  public Page waiting(long after, int limit) throws ReplicaFault {
    return calls.get(
        "/replication/queue?after=" + after + "&limit=" + limit,
        MAX_ANSWER,
        answer -> page(answer.body(), after));
  }

  /// @throws IllegalArgumentException if it is not a page of a queue
  static Page page(byte[] answer, long after) {
    try {
      JsonNode root = JsonMapper.shared().readTree(answer);
      List<Note> notes = new ArrayList<>();
      for (JsonNode entry : root.path("entries")) {
        if (entry.path("kind").asString("").equals("replaced")) {
          note(entry).ifPresent(notes::add);
        }
      }
      long last = Math.max(after, root.path("last").asLong(after));
      return new Page(notes, last, !root.path("next").isNumber());
    } catch (JacksonException e) {
      throw new IllegalArgumentException("no queue", e);
    }
  }

  private static Optional<Note> note(JsonNode entry) {
    Headers attributes = new Headers();
    for (Map.Entry<String, JsonNode> field : entry.path("headers").properties()) {
      if (FieldName.same(field.getKey(), Attributes.UPLOAD_LEDGER)
          || FieldName.same(field.getKey(), Attributes.QUEUE_IF_REPLACED)) {
        attributes.set(field.getKey(), field.getValue().asString(""));
      }
    }
    String[] names = entry.path("path").asString("").split("/", 4);
    if (names.length < 4
        || !attributes.getOr(Attributes.QUEUE_IF_REPLACED, "").equals(LedgerMark.NOTE)) {
      return Optional.empty();
    }
    ObjectPath path = ObjectPath.object(names[1], names[2], names[3]);
    return Optional.of(
        new Note(
            entry.path("id").asString(""),
            new Ledger.Name(path, entry.path("policy").asInt(0)),
            LedgerMark.in(attributes)));
  }

  @Override
  public void take(List<String> ids) throws ReplicaFault {
    byte[] lines = String.join("\n", ids).getBytes(StandardCharsets.US_ASCII);
    calls.post("/replication/queue", lines, MAX_WORD, answer -> true);
  }
}
