package org.martlet.common.peer;

import java.util.LinkedHashMap;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// The short answers that the queues of a local device gave last. Each is good until its queue
/// changes.
///
/// - Bound: [#KEPT] answers of [#MAX_BYTES].
/// - Threads: any.
final class LastAnswers {
  private static final int KEPT = 16;
  private static final int MAX_BYTES = 1024;

  /// Sends the request.
  interface Call {
    DeviceCalls.Answer send() throws ReplicaFault;
  }

  /// @param changes of its queue, before the request was sent
  private record Kept(long changes, DeviceCalls.Answer answer) {}

  private final PolledQueue.Changes changes;
  private final LinkedHashMap<String, Kept> byTarget = new LinkedHashMap<>();

  LastAnswers(PolledQueue.Changes changes) {
    this.changes = changes;
  }

  DeviceCalls.Answer or(PolledQueue queue, String target, Call call) throws ReplicaFault {
    OptionalLong now = changes.of(queue);
    if (now.isEmpty()) {
      return call.send();
    }
    Kept last = find(target);
    if (last != null && last.changes() == now.getAsLong()) {
      return last.answer();
    }
    DeviceCalls.Answer answer = call.send();
    if (answer.body().length <= MAX_BYTES) {
      keep(target, new Kept(now.getAsLong(), answer));
    }
    return answer;
  }

  boolean isCurrent(PolledQueue queue, String target) {
    Kept last = find(target);
    return last != null && changes.of(queue).equals(OptionalLong.of(last.changes()));
  }

  private synchronized @Nullable Kept find(String target) {
    return byTarget.get(target);
  }

  private synchronized void keep(String target, Kept answer) {
    byTarget.putLast(target, answer);
    if (byTarget.size() > KEPT) {
      byTarget.pollFirstEntry();
    }
  }
}
