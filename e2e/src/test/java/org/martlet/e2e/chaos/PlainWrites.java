package org.martlet.e2e.chaos;

import java.util.List;
import org.martlet.common.history.History;

/// Clients overwrite, delete, read, copy and list the same few keys.
final class PlainWrites implements Workload {
  private static final int REQUESTS = 3;

  private final Keys keys;

  PlainWrites(String bucket, String... keys) {
    this.keys = new Keys(bucket, List.of(keys));
  }

  @Override
  public void act(Caller caller, int topic) {
    String key = keys.ofTopic(topic);
    for (int i = 0; i < REQUESTS; i++) {
      switch (caller.dice(12)) {
        case 0, 1, 2, 3 -> keys.put(caller, key);
        case 4 -> keys.delete(caller, key);
        case 5, 6 -> keys.read(caller.any("GET"), key);
        case 7 -> keys.read(caller.any("HEAD"), key);
        // Of a key that rests: its replicas may still differ from an earlier fault.
        case 8 -> keys.read(caller.any("GET"), caller.oneOf(keys.names()));
        case 9 -> copy(caller.any("copy"), key);
        default -> keys.list(caller);
      }
    }
  }

  /// A copy reads its source.
  private void copy(Call call, String key) {
    History.Read read = call.read();
    String source = call.either("x-amz-copy-source", "X-Copy-From");
    Answer answer = call.send("PUT", keys.path("copy-" + call.number()), source, keys.path(key));
    if (answer.status() == 404) {
      read.saw(keys.path(key), null);
    } else if (call.succeeded(answer)) {
      read.saw(keys.path(key), call.either(answer.element("ETag"), answer.etag()));
    }
  }

  @Override
  public void review(Caller caller) {
    keys.review(caller);
  }
}
