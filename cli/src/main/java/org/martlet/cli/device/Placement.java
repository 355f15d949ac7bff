package org.martlet.cli.device;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentRequests;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import tools.jackson.databind.PropertyNamingStrategies.LowerCamelCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// The devices of an object by the ring.
///
/// @param version of the ring
/// @param nodes primaries in their order, then as many handoffs
@JsonNaming(LowerCamelCaseStrategy.class)
record Placement(
    int policy, String policyName, int partition, int partitions, long version, List<Node> nodes) {

  /// A device that should have the object, or stands in for one.
  ///
  /// @param role `primary 0`, …, `handoff`
  /// @param curl a signed command that reads the object there; it works for five minutes
  record Node(String role, String device, String address, String zone, String curl) {}

  static Placement of(
      Cluster cluster,
      StoragePolicy policy,
      ObjectPath path,
      ObjectHash hash,
      BackendSignature signature) {
    Ring ring = cluster.objectRing(policy).current();
    String rest = "/" + ring.partition(hash).value() + PercentCoding.encodePath(path.toString());
    return of(
        ring,
        policy,
        hash,
        signature,
        device -> {
          Headers headers = new Headers();
          headers.set(BackendHeaders.POLICY_INDEX, policy.index());
          return Request.withoutBody("HEAD", "/" + device + rest, headers);
        });
  }

  /// The devices of a body's fragments.
  static Placement of(
      Cluster cluster, StoragePolicy policy, BodyName body, BackendSignature signature) {
    return of(
        cluster.bodyRing(policy).current(),
        policy,
        body.hash(),
        signature,
        device -> new FragmentRequests(device, policy.index()).look(body));
  }

  /// @param question for the device of a name
  private static Placement of(
      Ring ring,
      StoragePolicy policy,
      ObjectHash hash,
      BackendSignature signature,
      Function<String, Request> question) {
    PartitionId partition = ring.partition(hash);
    List<Node> nodes = new ArrayList<>();
    List<RingDevice> primaries = ring.primaries(partition);
    for (int i = 0; i < primaries.size(); i++) {
      nodes.add(node("primary " + i, primaries.get(i), question, signature));
    }
    int left = primaries.size();
    for (RingDevice handoff : ring.handoffs(partition)) {
      if (left-- == 0) {
        break;
      }
      nodes.add(node("handoff", handoff, question, signature));
    }
    return new Placement(
        policy.index(),
        policy.name(),
        partition.value(),
        ring.partitionCount(),
        ring.version(),
        nodes);
  }

  private static Node node(
      String role,
      RingDevice device,
      Function<String, Request> question,
      BackendSignature signature) {
    Request request = question.apply(device.device());
    String target = request.target();
    Headers headers = request.headers();
    signature.sign(request.method(), target, 0, headers);
    StringBuilder curl =
        new StringBuilder(
            "curl -g " + (request.method().equals("HEAD") ? "-I" : "-i") + " --path-as-is");
    headers.forEach((name, value) -> curl.append(" -H '").append(name + ": " + value).append('\''));
    curl.append(" 'http://").append(device.address()).append(target);
    return new Node(
        role,
        device.device(),
        device.address(),
        "r" + device.region() + "z" + device.zone(),
        curl.append('\'').toString());
  }
}
