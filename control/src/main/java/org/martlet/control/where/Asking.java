package org.martlet.control.where;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.where.WhereReport.Place;

/// Sends requests to devices, many at a time.
///
/// - Bound: 64 running requests. Each answer has a time limit until its last byte, and may have 1
///   MiB.
/// - Threads: any.
public final class Asking implements AutoCloseable {
  private static final int AT_ONCE = 64;
  private static final int MAX_ANSWER = 1 << 20;

  private final NodeClient client;
  private final Duration patience;

  /// @param patience the time for one answer: an object server reads a whole body before it answers
  public Asking(Cluster cluster, Duration patience) {
    this.client = new NodeClient(cluster, patience);
    this.patience = patience;
  }

  StorageCluster storage(Cluster cluster) {
    return client.storage(cluster);
  }

  Duration patience() {
    return patience;
  }

  /// @param target path and query
  record Question(String method, String target, Headers headers) {}

  /// The answer of every device, in their order.
  Map<Place, NodeClient.Reply> ask(List<Place> places, Function<Place, Question> question) {
    Map<Place, NodeClient.Reply> replies = new LinkedHashMap<>();
    for (int from = 0; from < places.size(); from += AT_ONCE) {
      List<Place> some = places.subList(from, Math.min(places.size(), from + AT_ONCE));
      List<HttpClient.Call> calls = new ArrayList<>();
      for (Place place : some) {
        Question asked = question.apply(place);
        calls.add(
            client.send(
                endpoint(place), asked.method(), asked.target(), asked.headers(), new byte[0]));
      }
      long deadline = System.nanoTime() + patience.toNanos();
      for (int i = 0; i < some.size(); i++) {
        replies.put(some.get(i), NodeClient.reply(calls.get(i), deadline, MAX_ANSWER));
      }
    }
    return replies;
  }

  private static Endpoint endpoint(Place place) {
    int colon = place.node().lastIndexOf(':');
    String host = place.node().substring(0, colon);
    return new Endpoint(
        host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
        Integer.parseInt(place.node().substring(colon + 1)));
  }

  @Override
  public void close() {
    client.close();
  }
}
