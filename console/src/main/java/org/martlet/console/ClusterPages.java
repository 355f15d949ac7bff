package org.martlet.console;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.job.Rate;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.json.StrictJson;
import org.martlet.control.api.ClusterChanges;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.jobs.Steering;
import org.martlet.control.log.LogPage;
import tools.jackson.databind.ObjectWriter;

/// The requests under `api/cluster/`. [Actions] lets only operators ask them.
///
/// - Threads: any; blocks.
final class ClusterPages {
  private final ClusterFacts facts;

  ClusterPages(ClusterFacts facts) {
    this.facts = facts;
  }

  /// Answers a request of an operator.
  Response answer(Request request) {
    QueryString query = QueryString.parse(request.rawQuery());
    return switch (request.rawPath()) {
      case "/api/cluster/status" -> made(facts::status);
      case "/api/cluster/ring" -> made(() -> facts.ring(query.getOr("ring", ""), query.all("w")));
      case "/api/cluster/jobs" -> made(facts::jobs);
      case "/api/cluster/lately" -> made(facts::lately);
      case "/api/cluster/log" -> made(() -> facts.log(query.getOr("text", "")));
      case "/api/cluster/levels" -> made(() -> facts.logLevels(query.getOr("server", "")));
      case "/api/cluster/accounts" -> made(facts::accounts);
      case "/api/cluster/some-accounts" -> made(facts::someAccounts);
      case "/api/cluster/where" ->
          made(
              () -> facts.where(query.getOr("p", "")),
              Json.MAPPER.writerWithDefaultPrettyPrinter());
      case "/api/cluster/machines" -> made(() -> facts.changes().machines());
      case "/api/cluster/disks" -> made(() -> facts.changes().disks(query.getOr("machine", "")));
      case "/api/cluster/plan" -> made(() -> facts.changes().plan(wish(query)));
      default -> unknown();
    };
  }

  private interface Answer {
    /// A message, or its JSON.
    Object make() throws IOException, ClusterFacts.Refused;
  }

  private interface Change {
    void make() throws IOException, ClusterFacts.Refused;
  }

  private record LevelRequest(
      @OrEmpty String server, @OrEmpty String logger, @OrEmpty String level) {}

  private record JobRequest(Optional<String> name, Optional<Rate> rate) {}

  private record Steered(String told) {}

  private record Confirmation(
      long revision,
      List<String> changes,
      @OrEmpty String act,
      @OrEmpty String machine,
      @OrEmpty String disk) {}

  /// Changes something for an administrator.
  Response change(Request request, Given given, String user) {
    if (!request.method().equals("POST")) {
      return unknown();
    }
    return switch (request.rawPath()) {
      case "/api/cluster/ring" ->
          made(() -> facts.apply(given.as(ClusterFacts.RingOrder.class), user));
      case "/api/cluster/levels" -> made(() -> setLevel(given.as(LevelRequest.class), user));
      case "/api/cluster/push" -> made(() -> facts.pushRings(user));
      case "/api/cluster/resume" -> done(() -> facts.resumeReplication(user));
      case "/api/cluster/jobs/pause" -> made(() -> steer(Steering.Act.PAUSE, given));
      case "/api/cluster/jobs/resume" -> made(() -> steer(Steering.Act.RESUME, given));
      case "/api/cluster/jobs/rate" -> made(() -> steer(Steering.Act.RATE, given));
      case "/api/cluster/mark" -> done(() -> facts.changes().mark(confirmed(given)));
      case "/api/cluster/apply" -> done(() -> facts.changes().apply(confirmed(given), user));
      default -> unknown();
    };
  }

  private static Response unknown() {
    return Actions.told(404, "There is no such request.");
  }

  private Steered steer(Steering.Act act, Given given) throws IOException {
    JobRequest job = given.as(JobRequest.class);
    return new Steered(
        facts.steer(new Steering(act, job.name.orElse(""), job.rate.orElse(Rate.NONE))));
  }

  private LogPage.Levels setLevel(LevelRequest given, String user) throws IOException {
    return facts.setLogLevel(given.server, given.logger, given.level, user);
  }

  private static Optional<ClusterChanges.Wish> wish(QueryString query) {
    return wish(query.getOr("act", ""), query.getOr("machine", ""), query.getOr("disk", ""));
  }

  private static Optional<ClusterChanges.Wish> wish(String word, String machine, String diskName) {
    Optional<String> disk = Optional.of(diskName).filter(name -> !name.isEmpty());
    if (word.isEmpty() && machine.isEmpty() && disk.isEmpty()) {
      return Optional.empty();
    }
    ClusterChanges.Act act =
        switch (word) {
          case "drain" -> ClusterChanges.Act.DRAIN;
          case "drop" -> ClusterChanges.Act.DROP;
          case "keep" -> ClusterChanges.Act.KEEP;
          default -> throw new IllegalArgumentException("\"act\" must be drain, drop or keep.");
        };
    return Optional.of(new ClusterChanges.Wish(act, machine, disk));
  }

  private static ClusterChanges.Order confirmed(Given given) {
    try {
      Confirmation seen = StrictJson.read(given.json(), Confirmation.class);
      return new ClusterChanges.Order(
          wish(seen.act, seen.machine, seen.disk), seen.revision, seen.changes);
    } catch (StrictJson.WrongField e) {
      throw new IllegalArgumentException("This needs \"revision\" and \"changes\" of the plan.", e);
    }
  }

  private static Response done(Change change) {
    return made(
        () -> {
          change.make();
          return Map.of();
        });
  }

  private static Response made(Answer answer) {
    return made(answer, Json.MAPPER.writer());
  }

  private static Response made(Answer answer, ObjectWriter json) {
    try {
      Object made = answer.make();
      return new Response(
          200,
          Actions.headers(),
          Body.of(made instanceof byte[] ready ? ready : json.writeValueAsBytes(made)));
    } catch (IllegalArgumentException e) {
      return Actions.told(400, String.valueOf(e.getMessage()));
    } catch (ClusterFacts.Refused e) {
      return Actions.told(409, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return Actions.told(503, String.valueOf(e.getMessage()));
    }
  }
}
