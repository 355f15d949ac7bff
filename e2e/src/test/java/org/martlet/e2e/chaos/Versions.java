package org.martlet.e2e.chaos;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.martlet.common.history.History;

/// Clients add versions to one key, and read, list and remove them by their ids.
///
/// Each version has registers of its own, which begin when its id is known.
final class Versions implements Workload {
  private static final String KEY = "versions";
  private static final int REQUESTS = 3;
  private static final int RECENT = 6;

  private final String bucket;
  private final List<String> ids = new CopyOnWriteArrayList<>();

  /// @param bucket keeps versions
  Versions(String bucket) {
    this.bucket = bucket;
  }

  private String path() {
    return "/" + bucket + "/" + KEY;
  }

  private String path(Call call, String id) {
    return path() + call.either("?versionId=", "?version-id=") + id;
  }

  private String version(String id) {
    return "version " + id + " of " + path();
  }

  private String row(String id) {
    return "row of " + version(id);
  }

  @Override
  public void act(Caller caller, int topic) {
    for (int i = 0; i < REQUESTS; i++) {
      switch (ids.isEmpty() ? 0 : caller.dice(7)) {
        case 0, 1 -> add(caller.any("PUT"), caller.body());
        case 2 -> remove(caller.any("delete version"), recent(caller));
        case 3, 4 -> read(caller.any("get version"), recent(caller));
        default -> list(caller.any("list versions"));
      }
    }
  }

  private String recent(Caller caller) {
    int known = ids.size();
    return ids.get(known - 1 - caller.dice(Math.min(known, RECENT)));
  }

  private void add(Call call, byte[] body) {
    Answer answer = call.send("PUT", path(), body);
    if (call.succeeded(answer)) {
      String id = answer.version();
      if (id.isEmpty() || id.equals("null")) {
        call.recording().findings().anomaly(call + " " + answer.transaction() + " made no version");
        return;
      }
      call.write(version(id), Content.etag(body)).done();
      call.write(row(id), Content.etag(body)).done();
      ids.add(id);
    }
  }

  private void remove(Call call, String id) {
    History.Change version = call.write(version(id), null);
    History.Change row = call.write(row(id), null);
    call.endDeletion(call.send("DELETE", path(call, id)), version, row);
  }

  private void read(Call call, String id) {
    History.Read read = call.read();
    Answer answer = call.send("GET", path(call, id));
    if (answer.status() == 404) {
      read.saw(version(id), null);
    } else if (call.succeeded(answer)) {
      read.saw(version(id), answer.digest());
    }
  }

  private void list(Call call) {
    List<String> known = List.copyOf(ids);
    History.Read read = call.read();
    Answer answer =
        call.send(
            "GET", "/" + bucket + "?versions&prefix=" + KEY + call.either("", "&format=json"));
    if (call.succeeded(answer)) {
      Map<String, String> rows =
          call.isS3()
              ? answer.xmlRows("Version", "VersionId", "ETag")
              : answer.jsonRows("version_id", "hash");
      known.forEach(id -> read.saw(row(id), rows.get(id)));
    }
  }

  @Override
  public void review(Caller caller) {
    ids.forEach(id -> read(caller.any("get version"), id));
    list(caller.any("list versions"));
  }
}
