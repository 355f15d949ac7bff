package org.martlet.launcher.store.remedies;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.martlet.launcher.store.steps.Service;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Client;
import org.martlet.launcher.store.world.Loop;
import org.martlet.launcher.store.world.Site;
import org.martlet.launcher.store.world.World;
import tools.jackson.databind.JsonNode;

/// The replication of all buckets from one site to another, with the requests of `martlet mirror`.
record Mirrors(World world, Site from, Site to) {
  /// A job that waits for something keeps its loop busy, so a turn has a limit.
  private static final Duration TURN = Duration.ofSeconds(1);

  void begin() {
    must(
        Call.admin("PUT", "/remotes/other?replace=true")
            .document(
                "{'url': '%s', 'access_key': '%s', 'secret': '%s'}",
                Client.url(to.first()), to.client().key.id(), to.client().key.secret()));
    for (String bucket : Form.BUCKETS) {
      must(
          Call.s3("PUT", bucket + "?replication")
              .document(
                  """
          <ReplicationConfiguration><Role/><Rule><Status>Enabled</Status><Priority>1</Priority>
          <Filter/><DeleteMarkerReplication><Status>Enabled</Status></DeleteMarkerReplication>
          <ExistingObjectReplication><Status>Enabled</Status></ExistingObjectReplication>
          <Destination><Bucket>arn:martlet:replication::other:%s</Bucket></Destination>
          </Rule></ReplicationConfiguration>""",
                  bucket.substring(1)));
    }
  }

  void end() {
    Form.BUCKETS.forEach(bucket -> must(Call.s3("DELETE", bucket + "?replication")));
  }

  /// Gives the mirrors turns until none has anything left to send.
  void awaitSync() {
    Patience patience = new Patience();
    do {
      run(Service.MIRROR);
      run(Service.MIRROR_JOB);
    } while (!states().stream().allMatch("in_sync"::equals) && patience.remains());
  }

  List<String> states() {
    return Form.BUCKETS.stream().map(bucket -> status(bucket).path("state").asString()).toList();
  }

  /// Runs `martlet mirror verify` for each bucket, and returns the names that it reports.
  List<String> verify() {
    List<String> names = new ArrayList<>();
    for (String bucket : Form.BUCKETS) {
      String target = target(bucket) + "/verification";
      Answer state = must(Call.admin("POST", target));
      for (Patience patience = new Patience();
          !state.json().path("done").asBoolean() && patience.remains(); ) {
        run(Service.MIRROR_JOB);
        state = must(Call.admin("GET", target));
      }
      state.json().path("findings").forEach(one -> names.add(one.path("name").asString()));
    }
    return names;
  }

  void resync() {
    Form.BUCKETS.forEach(bucket -> must(Call.admin("POST", target(bucket) + "/resync")));
    awaitSync();
  }

  private void run(Service service) {
    world.leap(Duration.ofSeconds(10));
    List<Loop> loops = from.first().loops().stream().filter(service::runs).toList();
    loops.forEach(Loop::wake);
    long begun = System.nanoTime();
    world.await(
        service,
        () -> loops.stream().noneMatch(Loop::isBusy) || System.nanoTime() - begun > TURN.toNanos());
  }

  private JsonNode status(String bucket) {
    return must(Call.admin("GET", "/mirrors/AUTH_main" + bucket)).json().at("/sending/0");
  }

  private String target(String bucket) {
    return "/mirrors/AUTH_main" + bucket + "/to/" + status(bucket).path("id").asString();
  }

  private Answer must(Call call) {
    Answer answer = from.client().send(from.first(), call);
    assertThat(answer.isSuccess()).as("%s: %s", call.target(), answer).isTrue();
    return answer;
  }
}
