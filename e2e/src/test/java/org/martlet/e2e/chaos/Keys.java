package org.martlet.e2e.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.martlet.common.history.History;

/// Some keys of a bucket, each with two registers: the object and its row. Their values are ETags.
///
/// Threads: any.
record Keys(String bucket, List<String> names) {
  String ofTopic(int topic) {
    return names.get(topic % names.size());
  }

  /// Also the name of the object's register.
  String path(String key) {
    return "/" + bucket + "/" + key;
  }

  String row(String key) {
    return "row of " + path(key);
  }

  /// @param more other registers that it writes
  boolean put(Call call, String key, byte[] body, List<History.Change> more, String... headers) {
    String etag = Content.etag(body);
    List<History.Change> changes = new ArrayList<>(more);
    changes.add(call.write(path(key), etag));
    changes.add(call.write(row(key), etag));
    return call.end(call.send("PUT", path(key), body, Encrypting.often(call, headers)), changes);
  }

  void put(Caller caller, String key) {
    byte[] body = caller.body();
    Call call = caller.any(body.length > Caller.STREAMED ? "PUT, streamed" : "PUT");
    String storageClass =
        caller.oneOf(List.of("STANDARD", Erasure.CODED_CLASS, Erasure.REPLICATED_CLASS));
    put(
        call,
        key,
        body,
        List.of(),
        call.either(new String[] {"x-amz-storage-class", storageClass}, new String[0]));
  }

  void delete(Caller caller, String key) {
    Call call = caller.any("DELETE");
    History.Change object = call.write(path(key), null);
    History.Change row = call.write(row(key), null);
    call.endDeletion(call.send("DELETE", path(key)), object, row);
  }

  /// @param call its kind is the method, GET or HEAD
  Answer read(Call call, String key) {
    History.Read read = call.read();
    Answer answer = call.send(call.kind(), path(key));
    if (answer.status() == 404) {
      read.saw(path(key), null);
    } else if (call.succeeded(answer)) {
      read.saw(path(key), answer.etag());
      if (call.kind().equals("GET") && !answer.digest().equals(answer.etag())) {
        call.recording().findings().add("CORRUPT", call + " has other bytes than its ETag says");
      }
    }
    return answer;
  }

  void list(Caller caller) {
    Call call = caller.any("list objects");
    History.Read read = call.read();
    Answer answer = call.send("GET", "/" + bucket + call.either("?list-type=2", "?format=json"));
    if (call.succeeded(answer)) {
      Map<String, String> rows =
          call.isS3() ? answer.xmlRows("Contents", "Key", "ETag") : answer.jsonRows("name", "hash");
      names.forEach(key -> read.saw(row(key), rows.get(key)));
    }
  }

  void review(Caller caller) {
    for (Gateway gateway : caller.gateways()) {
      names.forEach(key -> read(caller.any("GET").via(gateway), key));
    }
    list(caller);
  }
}
