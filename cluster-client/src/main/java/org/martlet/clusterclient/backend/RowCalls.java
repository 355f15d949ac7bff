package org.martlet.clusterclient.backend;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Reserves;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.protocol.UpdateBatch.RowUpdate;
import org.martlet.common.replication.RowNames;

/// The requests that bring the rows of one change to a container device.
///
/// - Errors: a future fails if a device does not answer, or is not understood.
/// - Threads: any; nothing here blocks.
final class RowCalls {
  /// Far more than a container's own state with all its settings.
  private static final int MAX_ANSWER = 4 << 20;

  /// What became of the rows on one device.
  enum Result {
    STORED,
    STORED_BY_NEWCOMER,
    NO_CONTAINER,
    /// It is no primary any more, and has given the container away.
    LEFT,
    FULL,
    FAILED
  }

  @SuppressWarnings("ArrayRecordComponent") // answers are never compared
  private record Answer(int status, Headers headers, byte[] body) {}

  private final BackendClient client;
  private final ObjectHash container;
  private final byte[] batch;
  private final String transactionId;

  RowCalls(BackendClient client, ObjectHash container, RowUpdate update, String transactionId) {
    this.client = client;
    this.container = container;
    this.batch = UpdateBatch.encodeRows(List.of(update));
    this.transactionId = transactionId;
  }

  CompletableFuture<Result> send(BackendNode node) {
    return call(node, "UPDATE", "", batch).thenApply(answer -> result(node, answer));
  }

  private Result result(BackendNode node, Answer answer) {
    if (answer.status != 200) {
      return Reserves.isFull(answer.headers) ? Result.FULL : Result.FAILED;
    }
    int status = UpdateBatch.decodeResults(answer.body, 1).getFirst();
    if (status / 100 == 2) {
      client.limiter().accepted(node.device());
    } else {
      client.answers().failed(transactionId, node, "row", Integer.toString(status));
    }
    return switch (status) {
      case 201 -> Result.STORED;
      case UpdateBatch.STORED_BY_NEWCOMER -> Result.STORED_BY_NEWCOMER;
      case 404 -> Result.NO_CONTAINER;
      case 507 -> Result.FULL;
      default -> Result.FAILED;
    };
  }

  /// First copies the container's own state from another device, as replication would. The result
  /// is never `NO_CONTAINER`.
  CompletableFuture<Result> sendWithContainer(BackendNode node, BackendNode source) {
    return replicate(source, "rows", RowNames.encode(List.of()))
        .thenCompose(state -> state.status == 200 ? sendWith(node, state.body) : is(Result.FAILED));
  }

  private CompletableFuture<Result> sendWith(BackendNode node, byte[] state) {
    return replicate(node, "merge", state)
        .thenCompose(
            merged ->
                "false".equals(merged.headers.get(BackendHeaders.PRIMARY))
                    ? is(Result.LEFT)
                    : send(node))
        .thenApply(result -> result == Result.NO_CONTAINER ? Result.FAILED : result);
  }

  private static CompletableFuture<Result> is(Result result) {
    return CompletableFuture.completedFuture(result);
  }

  private CompletableFuture<Answer> replicate(BackendNode node, String what, byte[] body) {
    return call(node, "POST", "/replication/" + what + "?hash=" + container, body);
  }

  private CompletableFuture<Answer> call(
      BackendNode node, String method, String rest, byte[] body) {
    return Listening.to(
        client
            .sendToDevice(node, method, rest, body, transactionId)
            .response()
            .thenCompose(
                response ->
                    Bodies.readAll(response.body(), MAX_ANSWER)
                        .thenApply(
                            bytes -> new Answer(response.status(), response.headers(), bytes))),
        (answer, problem) -> {
          if (problem != null) {
            client.note(node, problem);
          }
        });
  }
}
