package org.martlet.launcher.store.steps;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.martlet.launcher.store.model.Content;
import org.martlet.launcher.store.model.Name;
import org.martlet.launcher.store.model.Version;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Site;

/// Steps of multipart uploads. A name has one that later steps continue.
final class Uploads {
  private static final int LEAST_PART = 5 << 20;

  /// @param parts the XML of those that the completion will name; empty after a failure
  private record Upload(
      String target, Instant begun, Version.Traits traits, Content content, String parts) {}

  private final Stage stage;
  private final Map<Name, Upload> open = new HashMap<>();

  /// The number of parts of each upload that its first completion has ended.
  private final Map<String, Integer> completed = new HashMap<>();

  /// The lists of parts that the completions of each upload have named.
  private final SetMultimap<String, String> lists = HashMultimap.create();

  private final Set<Content> contents = new HashSet<>();

  Uploads(Stage stage) {
    this.stage = stage;
  }

  boolean hasBegun() {
    return !contents.isEmpty();
  }

  boolean hasMade(Content content) {
    return contents.contains(content);
  }

  void whole(Step step) {
    Name name = stage.names.fresh(step);
    open.remove(name);
    if (step.flag(Feature.MULTIPART, 2, "twice")) {
      part(step, name);
    }
    part(step, name);
    complete(step, name);
  }

  /// Begins an upload, or replaces its parts.
  void part(Step step) {
    part(step, stage.names.any(step, "name"));
  }

  private void part(Step step, Name name) {
    Upload upload = open.containsKey(name) ? open.get(name) : create(step, name);
    open.put(name, new Upload(upload.target, upload.begun, upload.traits, null, ""));
    // Under the tests' compiler, each read of such a body would take a second to decrypt.
    int first =
        step.maybe(
                    Feature.MULTIPART,
                    step.has(Feature.ENCRYPTION) ? 0 : 1,
                    "parts",
                    "2",
                    Step.NO,
                    Step.NO,
                    Step.NO,
                    Step.NO,
                    Step.NO)
                .isPresent()
            ? LEAST_PART
            : 0;
    Content content = stage.writes.content(step, first);
    contents.add(content);
    byte[] bytes = content.bytes();
    String parts =
        (first == 0 ? "" : send(step, name, upload, 1, Arrays.copyOf(bytes, first)))
            + send(
                step,
                name,
                upload,
                first == 0 ? 1 : 2,
                Arrays.copyOfRange(bytes, first, bytes.length));
    open.put(name, new Upload(upload.target, upload.begun, upload.traits, content, parts));
  }

  private Upload create(Step step, Name name) {
    Options options = Options.of(stage, step, name.bucket, true, false);
    Instant begun = stage.clocks.now();
    Answer answer =
        stage.requests.need(
            stage.buckets.site(name.bucket),
            Call.s3("POST", name.path() + "?uploads").with(options.headers()));
    name.bucket.openUploads().add(begun);
    return new Upload(
        name.path() + "?uploadId=" + Answer.element(answer.text(), "UploadId"),
        begun,
        options.traits(),
        null,
        "");
  }

  private String send(Step step, Name name, Upload upload, int number, byte[] bytes) {
    Site site = stage.buckets.site(name.bucket);
    Call call = Call.s3("PUT", upload.target + "&partNumber=" + number);
    if (step.flag(Feature.COPIES, 2, "copied")) {
      stage.requests.need(site, Call.swift("PUT", "/scratch"));
      stage.requests.need(site, Call.s3("PUT", "/scratch/" + bytes.length).body(bytes));
      call = call.with("x-amz-copy-source", "/scratch/" + bytes.length);
    } else {
      call = call.body(bytes).checked();
    }
    Answer answer = stage.requests.ask(site, call);
    if (!answer.isSuccess() && !answer.isFailure()) {
      Violation.unless(
          !name.bucket.openUploads().contains(upload.begun), "an open upload stays", call, answer);
      open.remove(name);
    }
    Skipped.unless(answer.isSuccess());
    return "<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>"
        .formatted(
            number, answer.header("etag").orElseGet(() -> Answer.element(answer.text(), "ETag")));
  }

  void complete(Step step) {
    complete(step, stage.names.any(step, "name", open::containsKey));
  }

  private void complete(Step step, Name name) {
    Requests.Change change = stage.requests.of(step, name);
    Upload upload = open.get(name);
    Skipped.unless(upload != null && !upload.parts.isEmpty());
    Map<String, String> condition = stage.writes.condition(step, name, change, "absent");
    boolean isOpen = name.bucket.openUploads().remove(upload.begun);
    String id = upload.target.split("=")[1];
    lists.put(id, upload.parts);
    change
        .leftOpenBy(400, 404, 409)
        .then(
            answer -> {
              Violation.unless(
                  !isOpen
                      || !change.isPrompt()
                      || (answer.status() != 400 && answer.status() != 404),
                  "an open upload stays",
                  upload.target,
                  answer);
              if (isOpen && answer.isSuccess()) {
                completed.put(id, Answer.elements(upload.parts, "Part").size());
              }
              if (!answer.isFailure() && answer.status() != 412) {
                open.remove(name, upload);
              }
            });
    // The repetition of a completion that has taken effect may write nothing.
    Writes.enter(change, name, upload.content, upload.traits, isOpen);
    change.send(
        Call.s3("POST", upload.target)
            .with(condition)
            .document("<CompleteMultipartUpload>%s</CompleteMultipartUpload>", upload.parts));
  }

  void abort(Step step) {
    Name name = stage.names.any(step, "name", open::containsKey);
    Upload upload = open.remove(name);
    Skipped.unless(upload != null);
    stage.requests.of(step, name).refusedBy(404, 409).send(Call.s3("DELETE", upload.target));
  }

  /// If completions have named different parts, all attempts stay as long as one of the objects.
  ///
  /// @param records of all devices, after quiet weeks
  void checkNoSpareParts(List<String> records) {
    completed.forEach(
        (id, parts) -> {
          List<String> left =
              records.stream()
                  .filter(line -> line.contains("/" + id + "/") && line.contains(" OWN live "))
                  .map(line -> line.split(" ")[0])
                  .distinct()
                  .toList();
          Violation.unless(
              left.size() <= parts || lists.get(id).size() > 1,
              "only the parts that an object uses stay",
              left);
        });
  }
}
