package org.martlet.e2e.chaos;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.martlet.common.history.Condition;
import org.martlet.common.history.History;

/// Clients replace and list the parts of one multipart upload that stays open. Others begin, list,
/// abort and complete uploads of their own.
final class Uploads implements Workload {
  private static final String OPEN = "open";
  private static final List<String> PARTS = List.of("1", "2");

  private record Upload(String path, String id) {
    String target() {
      return path + "?uploadId=" + id;
    }

    String row() {
      return "row of " + target();
    }

    String part(String number) {
      return "part " + number + " of " + target();
    }

    String partRow(String number) {
      return "row of " + part(number);
    }
  }

  private final String bucket;
  private final List<Upload> uploads = new CopyOnWriteArrayList<>();
  private final Map<Upload, String> completed = new ConcurrentHashMap<>();

  Uploads(Caller caller, String bucket) {
    this.bucket = bucket;
    Caller.prepare("an upload", () -> begin(caller).isPresent());
  }

  @Override
  public void act(Caller caller, int topic) {
    Upload shared = uploads.getFirst();
    if (caller.dice(3) == 0) {
      begin(caller).ifPresent(own -> finish(caller, own));
      listUploads(caller);
    } else {
      listParts(caller, shared);
      putPart(caller, shared, caller.oneOf(PARTS));
      listParts(caller, shared);
    }
  }

  private Optional<Upload> begin(Caller caller) {
    Call call = caller.s3("begin upload");
    String path = "/" + bucket + "/upload-" + call.number();
    Answer answer = call.send("POST", path + "?uploads", Encrypting.often(call));
    if (!call.succeeded(answer)) {
      return Optional.empty();
    }
    Upload upload = new Upload(path, answer.element("UploadId"));
    call.write(upload.row(), OPEN).done();
    uploads.add(upload);
    return Optional.of(upload);
  }

  /// @return the ETag, if the part is stored
  private Optional<String> putPart(Caller caller, Upload upload, String number) {
    Call call = caller.s3("put part");
    byte[] body = caller.body();
    String etag = Content.etag(body);
    History.Change part = call.write(upload.part(number), etag);
    History.Change row = call.write(upload.partRow(number), etag);
    Answer answer = call.send("PUT", upload.target() + "&partNumber=" + number, body);
    return call.end(answer, part, row) ? Optional.of(etag) : Optional.empty();
  }

  /// The part that was replaced must not complete it.
  private void finish(Caller caller, Upload upload) {
    listUploads(caller);
    if (caller.dice(3) == 0) {
      Call call = caller.s3("abort upload");
      History.Change row = call.write(upload.row(), null);
      call.end(call.send("DELETE", upload.target()), row);
      return;
    }
    Optional<String> replaced = putPart(caller, upload, "1");
    Optional<String> last = putPart(caller, upload, "1");
    if (replaced.isPresent() && isRefused(caller, upload, replaced.get())) {
      last.ifPresent(etag -> isRefused(caller, upload, etag));
    }
  }

  /// Tries to complete it.
  private boolean isRefused(Caller caller, Upload upload, String etag) {
    Call call = caller.s3("complete upload");
    History.Change part = call.writeIf(upload.part("1"), Condition.is(etag), null);
    History.Change row = call.write(upload.row(), null);
    Answer answer = call.send("POST", upload.target(), completion(etag));
    if (answer.element("Code").equals("InvalidPart")) {
      part.refused();
      row.notDone();
      return true;
    }
    if (call.end(answer, part, row)) {
      completed.put(upload, etag);
      read(caller, upload, etag);
    }
    return false;
  }

  private static void read(Caller caller, Upload upload, String etagOfPart) {
    Call call = caller.any("get multipart");
    Answer answer = call.send("GET", upload.path());
    if (call.succeeded(answer) && !answer.digest().equals(etagOfPart)) {
      call.recording().findings().add("CORRUPT", call + " has other bytes than its part");
    }
  }

  /// Of an upload with one part.
  static byte[] completion(String etag) {
    return Content.bytes(
        "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>"
            + etag
            + "</ETag></Part></CompleteMultipartUpload>");
  }

  private void listParts(Caller caller, Upload upload) {
    Call call = caller.s3("list parts");
    History.Read read = call.read();
    Answer answer = call.send("GET", upload.target());
    if (call.succeeded(answer)) {
      Map<String, String> rows = answer.xmlRows("Part", "PartNumber", "ETag");
      PARTS.forEach(number -> read.saw(upload.partRow(number), rows.get(number)));
    }
  }

  private void listUploads(Caller caller) {
    List<Upload> known = List.copyOf(uploads);
    Call call = caller.s3("list uploads");
    History.Read read = call.read();
    Answer answer = call.send("GET", "/" + bucket + "?uploads");
    if (call.succeeded(answer)) {
      Map<String, String> rows = answer.xmlRows("Upload", "UploadId", "Key");
      known.forEach(upload -> read.saw(upload.row(), rows.containsKey(upload.id()) ? OPEN : null));
    }
  }

  @Override
  public void review(Caller caller) {
    completed.forEach((upload, etag) -> read(caller, upload, etag));
    listParts(caller, uploads.getFirst());
    listUploads(caller);
  }
}
