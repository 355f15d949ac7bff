package org.martlet.background;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.work.MisplacedContainers;
import org.martlet.common.work.MisplacedContainers.Marked;
import org.martlet.common.work.Page;

/// A device's rows in a wrong policy, over HTTP.
///
/// - Source: docs/internals/protocol/services.md.
public final class HttpMisplacedSource implements MisplacedSource {
  private final DeviceCalls calls;

  /// @param calls to the container service
  public HttpMisplacedSource(DeviceCalls calls) {
    this.calls = calls;
  }

  @Override
  public Page<Marked> containers(Optional<String> from, int limit) throws ReplicaFault {
    String path = "/replication/misplaced?limit=" + limit;
    return Page.get(calls, path, "from", from, UpdateBatch.MAX_BYTES, MisplacedContainers.class);
  }

  @Override
  public Page<ListingRow> rows(Marked container, Optional<String> from, int limit)
      throws ReplicaFault {
    String path =
        "/replication/misplaced-rows?hash="
            + container.hash()
            + "&limit="
            + limit
            + from.map(text -> "&" + text).orElse("");
    return calls.get(
        path,
        UpdateBatch.MAX_BYTES,
        answer ->
            answer.body().length == 0
                ? Page.of(List.of(), Optional.empty())
                : Page.of(
                    rowsOf(answer.body()),
                    Optional.ofNullable(answer.headers().get(BackendHeaders.NEXT_ROW))));
  }

  private static List<ListingRow> rowsOf(byte[] body) {
    List<ListingRow> rows = new ArrayList<>();
    UpdateBatch.decodeRows(body).forEach(update -> rows.addAll(update.rows()));
    return rows;
  }

  @Override
  public void settled(Marked container) throws ReplicaFault {
    String path =
        "/replication/misplaced?hash="
            + container.hash()
            + "&changed="
            + container.changed().internal();
    calls.post(path, new byte[0], 1024, answer -> true);
  }
}
