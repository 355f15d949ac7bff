package org.martlet.background.backend;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.PolledQueue;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.work.QueuePage;

/// The queue of a device, over HTTP. Entries of other kinds are left alone.
public class HttpQueue<T> implements DeviceQueue<T> {
  private static final int MAX_ANSWER = 32 << 20;
  private static final int MAX_WORD = 16;

  private final DeviceCalls calls;
  private final String kind;
  private final Function<QueuePage.Entry, Optional<T>> reader;

  /// @param calls to the object service
  /// @param reader empty to leave an entry alone; it may throw [IllegalArgumentException]
  public HttpQueue(DeviceCalls calls, String kind, Function<QueuePage.Entry, Optional<T>> reader) {
    this.calls = calls;
    this.kind = kind;
    this.reader = reader;
  }

  @Override
  public Page<T> waiting(long after, int limit) throws ReplicaFault {
    return calls.poll(
        PolledQueue.NOTES,
        "GET",
        "/replication/queue?after=" + after + "&limit=" + limit,
        MAX_ANSWER,
        answer -> page(answer.json(QueuePage.class), after));
  }

  private Page<T> page(QueuePage told, long after) {
    List<T> entries =
        told.entries().stream()
            .filter(entry -> entry.kind().equals(kind))
            .flatMap(entry -> reader.apply(entry).stream())
            .toList();
    return new Page<>(entries, Math.max(after, told.last()), told.next().isEmpty());
  }

  @Override
  public void take(List<String> ids) throws ReplicaFault {
    post("/replication/queue", ids, answer -> true);
  }

  /// Sends ids, one per line. The answer may have a word for each.
  protected <R> R post(String path, List<String> ids, DeviceCalls.Decoder<R> decoder)
      throws ReplicaFault {
    byte[] lines = String.join("\n", ids).getBytes(StandardCharsets.US_ASCII);
    return calls.post(path, lines, MAX_WORD * (ids.size() + 1), decoder);
  }
}
