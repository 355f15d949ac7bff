package org.martlet.console;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.common.http.Body;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.control.api.ClusterChanges;
import org.martlet.control.api.ClusterFacts;
import tools.jackson.databind.JsonNode;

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
      case "/api/cluster/lately" -> made(facts::lately);
      case "/api/cluster/log" -> made(() -> facts.log(query.getOr("text", "")));
      case "/api/cluster/levels" -> made(() -> facts.logLevels(query.getOr("server", "")));
      case "/api/cluster/accounts" -> made(facts::accounts);
      case "/api/cluster/some-accounts" -> made(facts::someAccounts);
      case "/api/cluster/where" -> made(() -> facts.where(query.getOr("p", "")));
      case "/api/cluster/machines" -> made(() -> facts.changes().machines());
      case "/api/cluster/disks" -> made(() -> facts.changes().disks(query.getOr("machine", "")));
      case "/api/cluster/plan" ->
          made(() -> facts.changes().plan(wish(name -> query.getOr(name, ""))));
      default -> unknown();
    };
  }

  private interface Json {
    byte[] make() throws IOException, ClusterFacts.Refused;
  }

  private interface Change {
    void make() throws IOException, ClusterFacts.Refused;
  }

  /// Changes something for an administrator.
  ///
  /// @param given for a change of a ring: `ring`, `weights[]`, `version`, `moving`; for a log
  ///     level: `server`, `logger`, `level`
  Response change(Request request, JsonNode given, String user) {
    if (!request.method().equals("POST")) {
      return unknown();
    }
    return switch (request.rawPath()) {
      case "/api/cluster/ring" -> made(() -> facts.apply(order(given), user));
      case "/api/cluster/levels" ->
          made(
              () ->
                  facts.setLogLevel(
                      given.path("server").asString(""),
                      given.path("logger").asString(""),
                      given.path("level").asString(""),
                      user));
      case "/api/cluster/push" -> made(() -> facts.pushRings(user));
      case "/api/cluster/resume" -> done(() -> facts.resumeReplication(user));
      case "/api/cluster/mark" -> done(() -> facts.changes().mark(confirmed(given)));
      case "/api/cluster/apply" -> done(() -> facts.changes().apply(confirmed(given), user));
      default -> unknown();
    };
  }

  private static Response unknown() {
    return Actions.told(404, "There is no such request.");
  }

  private static Optional<ClusterChanges.Wish> wish(UnaryOperator<String> field) {
    String machine = field.apply("machine");
    Optional<String> disk = Optional.of(field.apply("disk")).filter(name -> !name.isEmpty());
    if (field.apply("act").isEmpty() && machine.isEmpty() && disk.isEmpty()) {
      return Optional.empty();
    }
    ClusterChanges.Act act =
        switch (field.apply("act")) {
          case "drain" -> ClusterChanges.Act.DRAIN;
          case "drop" -> ClusterChanges.Act.DROP;
          case "keep" -> ClusterChanges.Act.KEEP;
          default -> throw new IllegalArgumentException("\"act\" must be drain, drop or keep.");
        };
    return Optional.of(new ClusterChanges.Wish(act, machine, disk));
  }

  private static ClusterChanges.Order confirmed(JsonNode given) {
    if (!given.path("revision").isIntegralNumber() || !given.path("changes").isArray()) {
      throw new IllegalArgumentException("This needs \"revision\" and \"changes\" of the plan.");
    }
    return new ClusterChanges.Order(
        wish(name -> given.path(name).asString("")),
        given.path("revision").asLong(0),
        given.path("changes").valueStream().map(change -> change.asString("")).toList());
  }

  private static Response done(Change change) {
    return made(
        () -> {
          change.make();
          return "{}".getBytes(StandardCharsets.UTF_8);
        });
  }

  private static ClusterFacts.RingOrder order(JsonNode given) {
    List<String> weights = new ArrayList<>();
    given.path("weights").forEach(weight -> weights.add(weight.asString("")));
    return new ClusterFacts.RingOrder(
        given.path("ring").asString(""),
        weights,
        given.path("version").asLong(0),
        given.path("moving").asInt(0));
  }

  private static Response made(Json json) {
    try {
      return new Response(200, Actions.headers(), Body.of(json.make()));
    } catch (IllegalArgumentException e) {
      return Actions.told(400, String.valueOf(e.getMessage()));
    } catch (ClusterFacts.Refused e) {
      return Actions.told(409, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return Actions.told(503, String.valueOf(e.getMessage()));
    }
  }
}
