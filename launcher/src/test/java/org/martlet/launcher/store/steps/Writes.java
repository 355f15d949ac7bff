package org.martlet.launcher.store.steps;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.launcher.store.model.Attempt;
import org.martlet.launcher.store.model.Content;
import org.martlet.launcher.store.model.Name;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.model.Version;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Exchange;
import org.martlet.launcher.store.world.Site;

/// Steps that store an object, or delete its name.
final class Writes {
  static final String SEGMENTS = "/segments";

  private record OpenPut(Requests.Change change, Exchange exchange) {}

  private final Stage stage;
  private final List<OpenPut> open = new ArrayList<>();
  private int contents;

  Writes(Stage stage) {
    this.stage = stage;
  }

  /// A body that is sent whole, one that is streamed, or one for a file of its own or fragments.
  Content content(Step step, int more) {
    int kilobytes =
        step.has(Feature.ERASURE)
            ? step.number("kb", 1, 300, 300, 300)
            : step.number("kb", 1, 1, 1, 150, 300);
    return new Content(more + kilobytes * 1000 + ++contents, false);
  }

  static Call call(boolean isS3, String method, String target) {
    return isS3 ? Call.s3(method, target) : Call.swift(method, target);
  }

  /// Enters a write of which the response tells the version.
  static List<Version> enter(
      Requests.Change change, Name name, Content content, Version.Traits traits, boolean isSure) {
    List<Version> made = name.write(content, traits, change.attempt.sureIf(isSure));
    change.then(
        answer ->
            answer
                .versionId()
                .filter(any -> answer.isSuccess() && isSure)
                .ifPresent(id -> name.identify(made, id)));
    return made;
  }

  void put(Step step) throws IOException {
    Name name = stage.names.fresh(step);
    Content content = content(step, 0);
    Optional<String> envelope =
        step.maybe(Feature.ALWAYS, 1, "in", "archive", "s3-form", "swift-form");
    if (envelope.isPresent()) {
      putIn(step, envelope.get(), name, content);
      return;
    }
    boolean isS3 = step.pick("api", "s3", "swift").equals("s3");
    Options options = Options.of(stage, step, name.bucket, isS3, true);
    Requests.Change change = stage.requests.of(step, name).refusedBy(late(options));
    Call call = call(isS3, "PUT", name.path()).with(options.headers()).body(content.bytes());
    call = isS3 ? call.checked().with(condition(step, name, change, "absent", "unchanged")) : call;
    enter(change, name, content, options.traits(), true);
    change.send(call);
  }

  /// An expiry may have passed when a parked request goes on.
  static int[] late(Options options) {
    return options.headers().containsKey("X-Delete-At") ? new int[] {400} : new int[0];
  }

  private void putIn(Step step, String envelope, Name name, Content content) throws IOException {
    Site site = stage.buckets.site(name.bucket);
    Call call =
        switch (envelope) {
          case "archive" -> Envelopes.archive(name, content.bytes());
          case "s3-form" -> Envelopes.postObject(site.client(), name, content.bytes());
          default -> {
            stage.requests.need(
                site,
                Call.swift("POST", "").with("X-Account-Meta-Temp-URL-Key", Envelopes.FORM_KEY));
            yield Envelopes.formPost(name, content.bytes());
          }
        };
    Requests.Change change = stage.requests.of(step, name);
    enter(change, name, content, Options.none(stage, name.bucket).traits(), true);
    change.send(call);
  }

  /// The headers of a condition. Call it before the write is entered.
  Map<String, String> condition(Step step, Name name, Requests.Change change, String... kinds) {
    Optional<String> kind = step.maybe(Feature.CONDITIONS, 5, "if", kinds);
    Optional<Comparison.Seen> seen = stage.comparison.lastSeen(name);
    if (kind.isEmpty()
        || name.bucket.name.equals(Buckets.ARCHIVED)
        || (kind.get().equals("unchanged") && seen.isEmpty())) {
      return Map.of();
    }
    change.refusedBy(412, 404).leftOpenBy(409);
    if (kind.get().equals("absent")) {
      change
          .counting(412, Safeguard.IF_NONE_MATCH_REFUSES_AN_OVERWRITE)
          .onlyIf(name.mayBeAbsent(), Answer::isSuccess, "a condition is checked")
          .onlyIf(
              !name.mayShow().isEmpty(),
              answer -> answer.status() == 412,
              "a true condition holds");
      return Map.of("If-None-Match", "*");
    }
    boolean mayMatch =
        name.mayShow().stream().anyMatch(one -> one.content.size() == seen.get().size());
    // A DELETE of what is not there succeeds.
    change
        .counting(
            412,
            step.verb().equals("delete")
                ? Safeguard.IF_MATCH_REFUSES_A_DELETION
                : Safeguard.IF_MATCH_REFUSES_AN_OVERWRITE)
        .onlyIf(
            mayMatch,
            answer -> answer.isSuccess() && answer.status() != 204,
            "a condition is checked")
        .onlyIf(mayMatch || name.mayBeAbsent(), Answer::isSuccess, "a condition is checked");
    return Map.of("If-Match", seen.get().etag());
  }

  void delete(Step step) {
    Name name = stage.names.object(step, "name");
    String way = step.pick("by", "s3", "s3", "swift", "swift", "s3-list", "swift-list");
    Requests.Change change = stage.requests.of(step, name);
    Call call =
        switch (way) {
          case "s3" ->
              Call.s3("DELETE", name.path()).with(condition(step, name, change, "unchanged"));
          case "s3-list" -> deletionInList(name.path(), "");
          case "swift-list" -> bulkDeletion(name.path());
          default -> Call.swift("DELETE", name.path());
        };
    if (way.startsWith("swift")) {
      change.leftOpenBy(404);
    }
    enter(
        change,
        name,
        null,
        Version.Traits.NONE,
        !(call.headers().containsKey("If-Match") && name.mayBeAbsent()));
    change.send(call);
  }

  /// A DeleteObjects request for one path, with further elements such as `VersionId`.
  static Call deletionInList(String path, String elements) {
    String[] names = path.split("/", 3);
    return Call.s3("POST", "/" + names[1] + "?delete")
        .document("<Delete><Object><Key>%s</Key>%s</Object></Delete>", names[2], elements);
  }

  static Call bulkDeletion(String path) {
    return Call.swift("POST", "?bulk-delete")
        .document("%s", path)
        .with("Content-Type", "text/plain");
  }

  /// A static or dynamic large object, or a symlink, whose segments the cluster may collect.
  void putLinked(Step step) {
    Name name = stage.names.any(step, "name");
    Skipped.unless(stage.buckets.takesSwiftFeatures(name.bucket));
    Content content = new Content(content(step, 0).size(), true);
    String kind = step.pick("as", "static", "dynamic", "symlink");
    stage.requests.need(
        stage.site,
        Call.swift("PUT", SEGMENTS).with("X-Container-Remove-Unreferenced-Segments", true));
    Call call = linked(kind, name.path(), content);
    Requests.Change change = stage.requests.of(Step.parse("untrapped"), name).leftOpenBy(400);
    enter(change, name, content, Version.Traits.NONE, true);
    change.send(call);
    if (step.flag(Feature.SEGMENTS, 2, "and-delete-another")) {
      stage.requests.need(stage.site, Call.swift("PUT", "/scratch"));
      stage.requests.ask(stage.site, linked("static", "/scratch/large", content(step, 0)));
      stage.requests.ask(
          stage.site, Call.swift("DELETE", "/scratch/large?multipart-manifest=delete"));
    }
  }

  /// Stores the segments, and returns the request that refers to them.
  private Call linked(String kind, String path, Content content) {
    String folder = SEGMENTS + "/" + content.size() + "/";
    byte[] bytes = content.bytes();
    int cut = kind.equals("symlink") ? bytes.length : 500;
    stage.requests.need(stage.site, Call.swift("PUT", folder + 1).body(Arrays.copyOf(bytes, cut)));
    stage.requests.need(
        stage.site,
        Call.swift("PUT", folder + 2).body(Arrays.copyOfRange(bytes, cut, bytes.length)));
    return switch (kind) {
      case "static" ->
          Call.swift("PUT", path + "?multipart-manifest=put")
              .document("[{'path': '%1$s1'}, {'path': '%1$s2'}]", folder);
      case "dynamic" -> Call.swift("PUT", path).with("X-Object-Manifest", folder.substring(1));
      default -> Call.swift("PUT", path).with("X-Symlink-Target", folder.substring(1) + 1);
    };
  }

  /// "An upload that has begun ends under the settings that it began with."
  void beginPut(Step step) {
    Name name = stage.names.any(step, "name");
    Skipped.unless(open.size() < 2 && stage.buckets.isHere(name.bucket));
    Content content = content(step, 150_000);
    boolean isS3 = step.pick("api", "s3", "swift").equals("s3");
    Options options = Options.of(stage, step, name.bucket, isS3, false);
    // Its bucket may go, and a slow host may exceed the timeout for clients.
    Requests.Change change = stage.requests.of(step, name).refusedBy(404, 400, 408);
    enter(change, name, content, options.traits(), true);
    Call call = call(isS3, "PUT", name.path()).with(options.headers()).body(content.bytes());
    open.add(new OpenPut(change, change.begin(isS3 ? call.checked() : call)));
    stage.world.awaitIdle();
  }

  void endPut(Step step) {
    Skipped.unless(!open.isEmpty());
    OpenPut put = step.oneOf("which", open);
    open.remove(put);
    if (step.flag(Feature.SLOW_UPLOADS, 1, "abandoned")) {
      put.exchange.abandon();
      put.change.attempt.end(Attempt.Outcome.REFUSED, stage.clocks);
    } else {
      put.change.end(stage.world.call("the end of an upload", put.exchange::finish));
    }
  }

  void endAll() {
    while (!open.isEmpty()) {
      endPut(Step.parse("end"));
    }
  }
}
