package org.martlet.proxyserver.cluster;

import java.io.IOException;
import java.util.List;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.api.ClusterFacts.RingApplied;
import org.martlet.control.api.ClusterFacts.RingOrder;
import org.martlet.control.api.ClusterFacts.RingsPushed;
import org.martlet.control.api.RingPlan;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.RequestAudit;

/// Shows rings, changes their weights, and sends them to servers.
public record RingRequests(ClusterFacts cluster) {
  static final Operation<Weights, None, RingPlan> PLAN =
      Operation.read(
              "getRing",
              "GET /cluster/ring",
              Right.OBSERVER,
              "A ring, and what other weights, each as ID:WEIGHT, would move.")
          .with(Weights.class)
          .returns(RingPlan.class);
  static final Operation<None, RingOrder, RingApplied> CHANGE =
      Operation.change(
              "changeRing",
              "POST /cluster/ring",
              Right.OPERATOR,
              "ring:Change",
              "Puts new weights in force, if version and moving are still as they were shown.")
          .takes(RingOrder.class)
          .returns(RingApplied.class);
  static final Operation<None, None, RingsPushed> PUSH =
      Operation.change(
              "pushRings",
              "POST /cluster/push-rings",
              Right.OPERATOR,
              "ring:Push",
              "Gives this proxy's rings to the servers that have others.")
          .returns(RingsPushed.class);

  record Weights(String ring, @OrEmpty List<String> weights) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        PLAN.to(
            call ->
                ControlErrors.asked(
                    () -> cluster.ring(call.parameters().ring, call.parameters().weights))),
        CHANGE.to(this::change),
        PUSH.to(
            call ->
                ControlErrors.audited(call.changes(""), () -> cluster.pushRings(call.by().id()))));
  }

  private RingApplied change(AdminCall<None, RingOrder> call) throws IOException {
    RingOrder order = call.body();
    RequestAudit entry = call.changes(order.ring()).detail("weights", Json.text(order.weights()));
    return ControlErrors.audited(entry, () -> cluster.apply(order, call.by().id()));
  }
}
