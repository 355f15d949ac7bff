package org.martlet.e2e.chaos;

import java.util.List;
import org.martlet.common.history.History;

/// Clients change the metadata of one object and the tags of another, while others overwrite them.
final class Attributes implements Workload {
  private static final String META = "meta";
  private static final String TAGS = "tags";
  private static final String SWIFT_META = "X-Object-Meta-V";
  private static final String S3_META = "x-amz-meta-v";
  private static final int REQUESTS = 3;

  private final Keys keys;

  Attributes(Caller caller, String bucket) {
    this.keys = new Keys(bucket, List.of(META, TAGS));
    keys.names().forEach(key -> Caller.prepare(key, () -> overwrite(caller, key)));
  }

  private String register(String key) {
    return "attribute of " + keys.path(key);
  }

  @Override
  public void act(Caller caller, int topic) {
    String key = keys.ofTopic(topic);
    for (int i = 0; i < REQUESTS; i++) {
      switch (caller.dice(6)) {
        case 0 -> overwrite(caller, key);
        case 1, 2 -> change(caller, key);
        default -> read(caller, key);
      }
    }
  }

  private boolean overwrite(Caller caller, String key) {
    Call call = key.equals(TAGS) ? caller.s3("PUT") : caller.any("PUT");
    String value = "v" + call.number();
    List<History.Change> attribute = List.of(call.write(register(key), value));
    return key.equals(TAGS)
        ? keys.put(call, key, caller.body(), attribute, "x-amz-tagging", "v=" + value)
        : keys.put(call, key, caller.body(), attribute, call.either(S3_META, SWIFT_META), value);
  }

  private void change(Caller caller, String key) {
    Call call = key.equals(TAGS) ? caller.s3("put tags") : caller.swift("POST");
    String value = "v" + call.number();
    History.Change change = call.write(register(key), value);
    String tags = "<Tagging><TagSet><Tag><Key>v</Key><Value>%s</Value></Tag></TagSet></Tagging>";
    call.end(
        call.isS3()
            ? call.send("PUT", keys.path(key) + "?tagging", Content.bytes(tags.formatted(value)))
            : call.send("POST", keys.path(key), SWIFT_META, value),
        change);
  }

  private void read(Caller caller, String key) {
    Call call = key.equals(TAGS) ? caller.s3("get tags") : caller.any("HEAD");
    History.Read read = call.read();
    Answer answer =
        key.equals(TAGS) ? call.send("GET", keys.path(key) + "?tagging") : keys.read(call, key);
    if (call.succeeded(answer)) {
      read.saw(
          register(key),
          key.equals(TAGS) ? answer.element("Value") : answer.header(S3_META, SWIFT_META));
    }
  }

  @Override
  public void review(Caller caller) {
    keys.review(caller);
    keys.names().forEach(key -> read(caller, key));
  }
}
