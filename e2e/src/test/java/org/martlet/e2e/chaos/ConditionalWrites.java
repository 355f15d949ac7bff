package org.martlet.e2e.chaos;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.common.history.Condition;
import org.martlet.common.history.History;

/// Clients replace or delete a key on the condition that it is as they have just read it. On one of
/// the keys, plain writes come between.
final class ConditionalWrites implements Workload {
  private static final String MIXED = "mixed";

  private final Keys keys;

  ConditionalWrites(String bucket) {
    this.keys = new Keys(bucket, List.of("exclusive", MIXED));
  }

  @Override
  public void act(Caller caller, int topic) {
    String key = keys.ofTopic(topic);
    Answer seen = keys.read(caller.any("HEAD"), key);
    if (key.equals(MIXED) && caller.dice(3) == 0) {
      keys.put(caller, key);
    } else if (seen.status() == 404) {
      change(caller.s3("conditional PUT"), key, null, caller.body());
    } else if (seen.isSuccess() && caller.dice(5) == 0) {
      change(caller.s3("conditional DELETE"), key, seen.etag(), Call.NOTHING);
    } else if (seen.isSuccess()) {
      change(caller.s3("conditional PUT"), key, seen.etag(), caller.body());
    }
    if (caller.dice(3) == 0) {
      keys.list(caller);
    } else {
      keys.read(caller.any("GET"), key);
    }
  }

  /// @param body none deletes
  private void change(Call call, String key, @Nullable String expected, byte[] body) {
    String etag = body.length == 0 ? null : Content.etag(body);
    History.Change object = call.writeIf(keys.path(key), Condition.is(expected), etag);
    History.Change row = call.write(keys.row(key), etag);
    Answer answer =
        call.send(
            etag == null ? "DELETE" : "PUT",
            keys.path(key),
            body,
            expected == null ? "If-None-Match" : "If-Match",
            expected == null ? "*" : expected);
    switch (answer.status()) {
      case 404, 412 -> {
        object.refused();
        row.notDone();
      }
      case 409 -> {
        object.notDone();
        row.notDone();
      }
      default -> call.end(answer, object, row);
    }
  }

  @Override
  public void review(Caller caller) {
    keys.review(caller);
  }
}
