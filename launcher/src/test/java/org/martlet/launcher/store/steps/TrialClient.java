package org.martlet.launcher.store.steps;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.martlet.launcher.store.model.Content;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.model.Version;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;

/// Sends the requests of one [SafeguardTrial], and judges the responses. A server error other than
/// 500 ends the trial without a verdict.
final class TrialClient {
  /// A multipart upload that has its only part.
  record OpenUpload(String path, String target, Content content, String etag) {
    Call completion() {
      return completion(1, etag);
    }

    Call completion(int number, String partEtag) {
      return Call.s3("POST", target)
          .document(
              "<CompleteMultipartUpload><Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part></CompleteMultipartUpload>",
              number, partEtag);
    }
  }

  private static final Duration MARGIN = Duration.ofMinutes(5);

  final Stage stage;
  final Step step;

  /// Begins the keys and the further buckets of this trial.
  final String prefix;

  private final List<Call> cleanUps = new ArrayList<>();
  private Instant protectedUntil = Instant.MAX;

  TrialClient(Stage stage, Step step, int number) {
    this.stage = stage;
    this.step = step;
    this.prefix = "t" + number + "-";
  }

  Answer send(Call call) {
    Answer answer =
        Requests.inner(stage.site.client().send(stage.requests.proxy(stage.site, step), call));
    Violation.unless(answer.status() != 500, "a right request is not refused", call, answer);
    Skipped.unless(!answer.isFailure());
    return answer;
  }

  Answer must(Call call) {
    Answer answer = send(call);
    Violation.unless(answer.isSuccess(), "a right request is not refused", call, answer);
    return answer;
  }

  /// Does some requests while the machine that the step names as `label` misses them, if any.
  <T> T without(String label, Supplier<T> requests) {
    int chance = stage.site.machines.size() < 3 ? 0 : 6;
    if (step.maybe(Feature.ALWAYS, chance, label, "1", "2", "3").isEmpty()) {
      return requests.get();
    }
    List<T> result = new ArrayList<>();
    stage.world.network.without(
        step.oneOf(label, stage.site.machines).host, () -> result.add(requests.get()));
    return result.getFirst();
  }

  /// Notes a request that must be sent when the trial ends, with or without a verdict.
  void atEnd(Call call) {
    cleanUps.add(call);
  }

  void cleanUp() {
    cleanUps.forEach(call -> stage.requests.insist(stage.site, call));
  }

  /// The path of this trial's key in a bucket that trials share.
  String path(TrialBucket bucket, String key) {
    return stage.trials.open(bucket, this) + "/" + prefix + key;
  }

  Content content() {
    return stage.writes.content(Step.parse("small"), 0);
  }

  TrialObject put(String path) {
    return put(path, Map.of());
  }

  /// Stores a small object.
  TrialObject put(String path, Map<String, String> headers) {
    return put(path, headers, content());
  }

  TrialObject put(String path, Map<String, String> headers, Content content) {
    return stored(
        path, content, must(Call.s3("PUT", path).with(headers).body(content.bytes()).checked()));
  }

  /// Stores an object in the form that the step chooses.
  TrialObject store(String path, Map<String, String> headers) {
    Map<String, String> all = new TreeMap<>(headers);
    if (step.flag(Feature.ALWAYS, 3, "encrypted")) {
      all.put("x-amz-server-side-encryption", "AES256");
    }
    if (stage.site.shape.erasure().isPresent() && step.flag(Feature.ERASURE, 5, "coded")) {
      all.put("x-amz-storage-class", "STANDARD_IA");
    }
    return switch (step.pick("form", "small", "blob", "parts")) {
      case "small" -> put(path, all);
      case "blob" -> put(path, all, stage.writes.content(Step.parse("blob kb=300"), 0));
      default -> complete(beginUpload(path, all));
    };
  }

  OpenUpload beginUpload(String path, Map<String, String> headers) {
    Answer begun = must(Call.s3("POST", path + "?uploads").with(headers));
    String target = path + "?uploadId=" + Answer.element(begun.text(), "UploadId");
    Content content = content();
    Answer part = must(Call.s3("PUT", target + "&partNumber=1").body(content.bytes()).checked());
    return new OpenUpload(path, target, content, part.header("etag").orElseThrow());
  }

  TrialObject complete(OpenUpload upload) {
    return stored(upload.path, upload.content, must(upload.completion()));
  }

  /// The current version of a name, which a request with this content has just written.
  TrialObject current(String path, Content content) {
    return stored(path, content, must(Call.s3("HEAD", path)));
  }

  private static TrialObject stored(String path, Content content, Answer answer) {
    return new TrialObject(
        path,
        answer.versionId().orElse(Version.NULL),
        content,
        answer.header("etag").orElseGet(() -> Answer.element(answer.text(), "ETag")));
  }

  /// The protection under trial ends at this moment. A host that is so slow gets no verdict.
  void protectedUntil(Instant moment) {
    protectedUntil = moment;
  }

  /// Counts a refusal, or fails.
  void holds(Safeguard rule, boolean isKept, Object... details) {
    Skipped.unless(stage.clocks.now().plus(MARGIN).isBefore(protectedUntil));
    Violation.unless(isKept, rule.promise(), details);
    stage.refusals.add(rule);
  }

  /// Sends a forbidden request, which must get one of these statuses.
  void refused(Safeguard rule, Call call, int... statuses) {
    Answer answer = without("unasked", () -> send(call));
    holds(rule, IntStream.of(statuses).anyMatch(one -> one == answer.status()), call, answer);
  }

  /// Checks that a version has its bytes now.
  void isIntact(Safeguard rule, TrialObject object) {
    Answer answer = send(object.read());
    holds(rule, hasBytes(answer, object), object, answer);
  }

  /// Checks that versions have their bytes, now and at the end of the seed.
  void stay(Safeguard rule, TrialObject... objects) {
    for (TrialObject object : objects) {
      isIntact(rule, object);
      stage.trials.checkAtEnd(rule, object);
    }
  }

  /// Checks that a read without a version id gets this version.
  void isCurrent(Safeguard rule, TrialObject object) {
    Answer answer = send(Call.s3("GET", object.path()));
    holds(rule, hasBytes(answer, object), object, answer);
  }

  /// Checks that a deleted name has not come back.
  void isAbsent(Safeguard rule, String path) {
    Answer answer = send(Call.s3("GET", path));
    holds(rule, answer.status() == 404, path, answer);
  }

  static boolean hasBytes(Answer answer, TrialObject object) {
    return answer.isSuccess() && Arrays.equals(answer.body(), object.content().bytes());
  }

  Optional<String> header(TrialObject object, String name) {
    return must(Call.s3("HEAD", object.version())).header(name);
  }

  boolean exists(TrialObject object) {
    return send(Call.s3("HEAD", object.version())).isSuccess();
  }

  /// The midnight that ends the given number of whole days after today. A machine's clock may be
  /// behind, so today begins a little late.
  Instant midnightAfter(int days) {
    return stage
        .clocks
        .now()
        .minus(MARGIN)
        .truncatedTo(ChronoUnit.DAYS)
        .plus(days + 1L, ChronoUnit.DAYS);
  }

  /// Lets time pass until shortly before a protection ends.
  void waitUntilShortlyBefore(Instant end) throws IOException {
    protectedUntil(end);
    Duration time = Duration.between(stage.clocks.now(), end).minusHours(1);
    Skipped.unless(time.isPositive());
    stage.services.leap(time);
  }

  /// Runs a service until it has done some work that is allowed. Without this control, an object
  /// that stays would prove nothing, so the trial then ends without a verdict.
  void runUntil(Service service, BooleanSupplier hasWorked) {
    for (int turn = 0; turn < 4; turn++) {
      stage.world.leap(Duration.ofSeconds(100));
      stage.services.run(service, stage.site.machines);
      if (hasWorked.getAsBoolean()) {
        return;
      }
    }
    Skipped.unless(false);
  }
}
