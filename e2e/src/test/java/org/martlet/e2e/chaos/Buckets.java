package org.martlet.e2e.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.martlet.common.history.Condition;
import org.martlet.common.history.History;
import org.martlet.common.runtime.Waiting;

/// Clients create and list buckets, and delete each through one proxy while an object is put into
/// it through the other. Only one of the two may succeed.
final class Buckets implements Workload {
  private static final String THERE = "there";
  private static final String EMPTY = "empty";
  private static final int HEAD_START_MILLIS = 40;

  private final String prefix;
  private final List<String> names = new CopyOnWriteArrayList<>();

  /// @param prefix of the names of its buckets
  Buckets(String prefix) {
    this.prefix = prefix;
  }

  private static String row(String name) {
    return "row of bucket " + name;
  }

  private static String content(String name) {
    return "content of bucket " + name;
  }

  /// Each proxy has a register of its own, as in [Settings].
  private static String known(String name, Gateway gateway) {
    return "bucket " + name + " at proxy" + gateway.number();
  }

  @Override
  public void act(Caller caller, int topic) {
    if (caller.dice(3) > 0) {
      list(caller.any("list buckets"));
      if (!names.isEmpty()) {
        head(caller.any("head bucket"), caller.oneOf(names));
      }
      return;
    }
    Call call = caller.any("create bucket");
    String name = prefix + call.number();
    List<History.Change> changes = existence(call, name, THERE);
    changes.add(call.write(content(name), EMPTY));
    names.add(name);
    if (call.end(call.send("PUT", "/" + name), changes)) {
      list(caller.any("list buckets"));
      race(caller, name);
      head(caller.any("head bucket"), name);
      list(caller.any("list buckets"));
    }
  }

  private static List<History.Change> existence(Call call, String name, @Nullable String value) {
    List<History.Change> changes = new ArrayList<>(List.of(call.write(row(name), value)));
    call.recording().gateways().forEach(at -> changes.add(call.write(known(name, at), value)));
    return changes;
  }

  private void race(Caller caller, String name) {
    Call deletion = caller.any("delete bucket");
    Call put = caller.any("PUT against deletion").via(caller.otherThan(deletion.gateway()));
    if (caller.dice(2) == 0) {
      head(caller.any("head bucket").via(put.gateway()), name);
    }
    byte[] body = caller.body();
    Duration putAfter = Duration.ofMillis(caller.dice(HEAD_START_MILLIS));
    Duration deleteAfter = Duration.ofMillis(caller.dice(HEAD_START_MILLIS));
    CompletableFuture<Void> rival =
        CompletableFuture.runAsync(
            () -> {
              Waiting.pause(putAfter);
              put(put, name, body);
            },
            Thread::startVirtualThread);
    Waiting.pause(deleteAfter);
    delete(deletion, name);
    rival.join();
  }

  private void put(Call call, String name, byte[] body) {
    History.Change content = call.writeIf(content(name), Condition.PRESENT, "an object");
    Answer answer = call.send("PUT", "/" + name + "/o", body);
    if (answer.status() == 404) {
      content.refused();
    } else {
      call.end(answer, content);
    }
  }

  private void delete(Call call, String name) {
    List<History.Change> changes = existence(call, name, null);
    History.Change content = call.writeIf(content(name), Condition.is(EMPTY), null);
    Answer answer = call.send("DELETE", "/" + name);
    if (answer.status() == 409) {
      changes.forEach(History.Change::notDone);
      content.refused();
    } else {
      changes.add(content);
      call.end(answer, changes);
    }
  }

  private void head(Call call, String name) {
    History.Read read = call.read();
    Answer answer = call.send("HEAD", "/" + name);
    if (answer.status() == 404 || call.succeeded(answer)) {
      read.saw(known(name, call.gateway()), answer.isSuccess() ? THERE : null);
    }
  }

  private void list(Call call) {
    History.Read read = call.read();
    Answer answer = call.send("GET", call.either("/?prefix=", "?format=json&prefix=") + prefix);
    if (call.succeeded(answer)) {
      Map<String, String> rows =
          call.isS3() ? answer.xmlRows("Bucket", "Name", "Name") : answer.jsonRows("name", "name");
      names.forEach(name -> read.saw(row(name), rows.containsKey(name) ? THERE : null));
    }
  }

  @Override
  public void review(Caller caller) {
    names.forEach(name -> head(caller.any("head bucket"), name));
    list(caller.any("list buckets"));
  }
}
