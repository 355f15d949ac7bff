package org.martlet.clusterclient.backend;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.common.model.RecordName;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.NameList;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordList;
import org.martlet.common.replication.RecordRange;

/// Lists and copies the records of devices: `docs/internals/protocol/replication.md`. A record
/// passes through piece by piece, and is not looked into.
///
/// - Errors: the futures fail with [HttpFault].
/// - Threads: any; nothing blocks.
record ReplicaRecords(BackendClient client, int policy, String transactionId) {
  /// The first records of a range.
  CompletableFuture<List<RecordEntry>> list(BackendNode node, RecordRange range, int limit) {
    @Nullable RecordName until = range.until();
    String query =
        "&from="
            + range.first()
            + "&to="
            + range.lastHash()
            + (until == null ? "" : "&until=" + until)
            + "&limit="
            + limit;
    return call(node, "GET", "records", query, Body.empty())
        .thenCompose(body -> Bodies.readAll(body, RecordList.MAX_BYTES))
        .thenApply(RecordList::decode);
  }

  /// Merges a record with its body into another device.
  CompletableFuture<MergeResult> copy(RecordName name, BackendNode from, BackendNode to) {
    return call(from, "GET", "record", "&hash=" + name, Body.empty())
        .thenCompose(frame -> merge(frame, to));
  }

  /// The same without the body, if that is large.
  CompletableFuture<MergeResult> copyState(RecordName name, BackendNode from, BackendNode to) {
    return call(from, "POST", "fetch", "", Body.of(NameList.encode(List.of(name))))
        .thenCompose(frame -> merge(frame, to));
  }

  private CompletableFuture<MergeResult> merge(Body frame, BackendNode to) {
    return send(to, "PUT", "record", "&former=true", frame)
        .thenCompose(
            response ->
                bodyOf(to, response)
                    .thenCompose(body -> Bodies.readAll(body, MergeResult.MAX_BYTES))
                    .thenApply(MergeResult::decode))
        .thenApply(List::getFirst);
  }

  private CompletableFuture<Body> call(
      BackendNode node, String method, String what, String query, Body body) {
    return send(node, method, what, query, body).thenCompose(response -> bodyOf(node, response));
  }

  private CompletableFuture<Response> send(
      BackendNode node, String method, String what, String query, Body body) {
    String path = "/replication/" + what + "?policy=" + policy + query;
    return client.sendToDevice(node, method, path, body, transactionId).response();
  }

  private static CompletableFuture<Body> bodyOf(BackendNode node, Response response) {
    if (response.isSuccess()) {
      return CompletableFuture.completedFuture(response.body());
    }
    UnwantedBody.discard(response.body());
    return CompletableFuture.failedFuture(
        new HttpFault(HttpFault.Kind.PROTOCOL, node.key() + " answered " + response.status()));
  }
}
