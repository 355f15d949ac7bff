package org.martlet.launcher.store.steps;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;

/// Trials that let the garbage collectors come across segments, parts and fragments that are still
/// in use, but only through an unusual reference.
record CollectorTrials(TrialClient client) {
  static Call staticManifest(String path, TrialObject segment) {
    return Call.swift("PUT", path + "?multipart-manifest=put")
        .document("[{'path': '%s'}]", segment.path());
  }

  static Call dynamicManifest(String path, TrialObject segment) {
    return Call.swift("PUT", path).with("X-Object-Manifest", segment.path().substring(1));
  }

  static Call symlink(String path, TrialObject target) {
    return Call.swift("PUT", path).with("X-Symlink-Target", target.path().substring(1));
  }

  void segments() throws IOException {
    String segments = TrialBucket.PLAIN.create(client, "segments");
    TrialObject control = client.put(segments + "/orphan/1");
    List<TrialObject> used = new ArrayList<>();
    for (String folder : List.of("static", "dynamic", "linked", "noncurrent", "inner")) {
      used.add(client.put(segments + "/" + folder + "/1"));
    }
    client.must(staticManifest(client.path(TrialBucket.PLAIN, "static"), used.get(0)));
    client.must(dynamicManifest(client.path(TrialBucket.PLAIN, "dynamic"), used.get(1)));
    client.must(symlink(client.path(TrialBucket.PLAIN, "link"), used.get(2)));
    String noncurrent = client.path(TrialBucket.VERSIONED, "static");
    client.must(staticManifest(noncurrent, used.get(3)));
    client.put(noncurrent);
    TrialObject manifest = used.get(4).at(segments + "/manifest/1");
    TrialObject link = used.get(4).at(segments + "/link/1");
    client.must(staticManifest(manifest.path(), used.get(4)));
    client.must(symlink(link.path(), used.get(4)));
    TrialObject begun = client.put(segments + "/upload/1");
    String versioned = TrialBucket.VERSIONED.create(client, "segments");
    TrialObject unused = client.put(versioned + "/orphan/1");
    client.stage.services.leap(Duration.ofHours(3));
    TrialObject recent = client.put(segments + "/upload/2");
    client.waitUntilShortlyBefore(client.stage.clocks.now().plus(Duration.ofDays(1)));
    collect("/AUTH_main" + segments);
    Skipped.unless(!client.exists(control));
    used.forEach(segment -> client.stay(Safeguard.SEGMENTS_IN_USE_STAY, segment));
    client.stay(Safeguard.MANIFESTS_AND_LINKS_ARE_NO_SEGMENTS, manifest, link);
    client.stay(Safeguard.SEGMENTS_OF_A_RECENT_UPLOAD_STAY, begun, recent);
    collect("/AUTH_main" + versioned);
    client.isCurrent(Safeguard.SEGMENTS_IN_A_VERSIONED_CONTAINER_STAY, unused);
    if (client.step.flag(Feature.SEGMENTS, 10, "automatic")) {
      client.stage.trials.forget(begun, recent);
      client.must(
          Call.swift("POST", segments).with("X-Container-Remove-Unreferenced-Segments", true));
    }
  }

  private void collect(String what) {
    client.stage.services.segments(Step.parse("untrapped"), what);
  }

  void parts() throws IOException {
    TrialClient.OpenUpload aborted = begin(TrialBucket.PLAIN, "aborted-late");
    List<TrialObject> used = new ArrayList<>(List.of(client.complete(aborted)));
    client.send(Call.s3("DELETE", aborted.target()));
    used.addAll(
        displaced(
            client.complete(begin(TrialBucket.PLAIN, "renamed")),
            client.complete(begin(TrialBucket.PLAIN, "copied")),
            client.complete(begin(TrialBucket.VERSIONED, "noncurrent"))));
    TrialClient.OpenUpload open = begin(TrialBucket.PLAIN, "open");
    client.atEnd(Call.s3("DELETE", open.target()));
    client.stage.services.leap(Duration.ofHours(25));
    runTwice(Service.PART_REMOVER);
    collect("--parts");
    used.forEach(object -> client.stay(Safeguard.PARTS_IN_USE_STAY, object));
    Answer completion = client.send(open.completion());
    client.holds(Safeguard.PARTS_OF_AN_OPEN_UPLOAD_STAY, completion.isSuccess(), open, completion);
    client.stay(
        Safeguard.PARTS_OF_AN_OPEN_UPLOAD_STAY, client.current(open.path(), open.content()));
  }

  private TrialClient.OpenUpload begin(TrialBucket bucket, String key) {
    return client.beginUpload(client.path(bucket, key), Map.of());
  }

  void fragments() throws IOException {
    if (client.stage.site.shape.erasure().isEmpty()) {
      return;
    }
    List<TrialObject> used =
        displaced(
            coded(TrialBucket.PLAIN, "renamed"),
            coded(TrialBucket.PLAIN, "copied"),
            coded(TrialBucket.VERSIONED, "noncurrent"));
    client.stage.services.leap(Duration.ofMinutes(7));
    runTwice(Service.SWEEPER);
    used.forEach(object -> client.stay(Safeguard.FRAGMENTS_IN_USE_STAY, object));
  }

  private TrialObject coded(TrialBucket bucket, String key) {
    return client.put(
        client.path(bucket, key),
        Map.of("x-amz-storage-class", "STANDARD_IA"),
        client.stage.writes.content(Step.parse("blob kb=300"), 0));
  }

  /// Takes each object's first record away from its current name, and returns where the bytes are.
  private List<TrialObject> displaced(
      TrialObject renamed, TrialObject copied, TrialObject noncurrent) {
    String moved = renamed.path() + "-moved";
    Call copy = Copies.ontoItself(copied.path());
    for (Call call :
        List.of(
            Copies.rename(renamed.path(), moved),
            client
                .header(copied, "x-amz-storage-class")
                .map(kept -> copy.with("x-amz-storage-class", kept))
                .orElse(copy),
            Call.s3("DELETE", noncurrent.path()))) {
      client.without("stale", () -> client.must(call));
    }
    return List.of(renamed.at(moved), copied, noncurrent);
  }

  /// These services remove only what two passes have found unused.
  private void runTwice(Service service) {
    for (int pass = 0; pass < 2; pass++) {
      client.stage.world.leap(Duration.ofMinutes(6));
      client.stage.services.run(service, client.stage.site.machines);
    }
  }
}
