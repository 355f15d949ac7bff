package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;

/// The account and container servers of a cluster.
public final class ClusterListings implements ListingReplicas {
  /// How long a survey waits for the replicas that it does not need.
  private static final Duration GRACE = Duration.ofMillis(20);

  private final StorageCluster cluster;
  private final ListingPages pages;
  private final Optional<String> transactionId;

  public ClusterListings(StorageCluster cluster, ListingPages pages) {
    this(cluster, pages, Optional.empty());
  }

  private ClusterListings(
      StorageCluster cluster, ListingPages pages, Optional<String> transactionId) {
    this.cluster = cluster;
    this.pages = pages;
    this.transactionId = transactionId;
  }

  @Override
  public ListingReplicas within(String id) {
    return new ClusterListings(cluster, pages, Optional.of(id));
  }

  @Override
  public Response read(Ask ask, boolean newest) throws InterruptedException {
    return response(pages.read(request(ask), newest));
  }

  @Override
  public Response change(Ask ask) throws InterruptedException {
    return changeEach(ask).result();
  }

  @Override
  public Changed changeEach(Ask ask) throws InterruptedException {
    return change(ask.path(), cluster.policy(request(ask)), ask);
  }

  private Changed change(ObjectPath listing, int policy, Ask ask) throws InterruptedException {
    Map<String, Headers> responses = new HashMap<>();
    BackendAnswer answer =
        cluster.change(
            cluster.place(listing),
            policy,
            request(ask),
            heard -> heard.forEach((voter, headers) -> responses.put(voter.device(), headers)));
    answer.body().close();
    return new Changed(Response.empty(answer.status(), answer.headers()), responses);
  }

  @Override
  public Changed changeInAccount(Ask row) throws InterruptedException {
    return change(
        ObjectPath.account(row.path().account()), cluster.withoutMajority().defaultPolicy(), row);
  }

  @Override
  public Electorate electorate(ObjectPath path) {
    return cluster.place(path).electorate();
  }

  @Override
  public Map<String, Response> survey(Ask head, Predicate<Map<String, Response>> enough)
      throws InterruptedException {
    AllAnswers.Patience patience =
        new AllAnswers.Patience(
            cluster.config().patience(), answers -> enough.test(byDevice(answers)), GRACE);
    List<BackendNode> members = cluster.place(head.path()).members();
    return byDevice(AllAnswers.of(cluster.client(), members, request(head), patience));
  }

  private static Map<String, Response> byDevice(List<BackendAnswer> answers) {
    Map<String, Response> responses = new LinkedHashMap<>();
    for (BackendAnswer answer : answers) {
      if (answer.status() < 500) {
        answer.node().ifPresent(node -> responses.put(node.key(), response(answer)));
      }
    }
    return responses;
  }

  @Override
  public Response readAny(Ask ask) throws InterruptedException {
    return response(cluster.read(request(ask), false));
  }

  private static Response response(BackendAnswer answer) {
    return new Response(answer.status(), answer.headers(), answer.body());
  }

  private BackendRequest request(Ask ask) {
    return BackendRequest.of(
            ask.method(), ask.path(), ask.headers(), transactionId.orElse(ask.transactionId()))
        .withQuery(ask.query());
  }
}
