package org.martlet.clusterclient.backend;

import java.util.Set;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.ShownState;

/// Adds to the responses of simple fakes what real servers send so that replicas can be compared.
/// The digest of an object follows from its clocks, and all replicas of a listing count as equal.
public final class ReadProofs {
  private static final Set<Integer> ABOUT_OBJECT = Set.of(200, 204, 206, 304, 404, 412, 416);

  private ReadProofs() {}

  /// Returns the response to a request as a real server would complete it.
  public static Response added(Request request, Response response) {
    if (!Set.of("GET", "HEAD").contains(request.method())
        || !request.rawPath().matches("/[^/]+/\\d+/.+")
        || !ABOUT_OBJECT.contains(response.status())) {
      return response;
    }
    Headers headers = response.headers().copy();
    ObjectHead head = ObjectHead.of(response.status(), response.headers());
    if (request.rawPath().split("/", 6).length < 6) {
      if (response.isSuccess()) {
        headers.setIfAbsent(BackendHeaders.LISTING_DIGEST, "1".repeat(32));
      }
    } else if (headers.contains(BackendHeaders.STATE)) {
      return response;
    } else if (request.headers().contains(BackendHeaders.LATEST_CLOCK)) {
      response.body().close();
      Timestamp latest = Timestamp.max(head.stored(), head.madeCurrent());
      return Response.empty(204, headers.set(BackendHeaders.STORED_TIMESTAMP, latest.internal()));
    } else {
      headers.set(BackendHeaders.STATE, digest(response.status(), head));
    }
    return new Response(response.status(), headers, response.body());
  }

  private static String digest(int status, ObjectHead head) {
    return status == 404 && !head.isKnown()
        ? ShownState.NO_RECORD
        : head.namedData().orElseGet(head::stored).internal() + "/" + head.stored().internal();
  }
}
