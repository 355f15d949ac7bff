package org.martlet.objectserver.server.peer;

import java.util.List;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.replication.MergeResult;

/// Answers in the forms of `org.martlet.common.replication`.
public final class PeerAnswers {
  private PeerAnswers() {}

  static Headers binary() {
    return Headers.of("Content-Type", "application/octet-stream");
  }

  public static Response of(Body frames) {
    return new Response(200, binary(), frames);
  }

  public static Response of(byte[] content) {
    return of(binary(), content);
  }

  static Response merged(List<MergeResult> results) {
    return of(MergeResult.encode(results));
  }

  static Response of(Headers headers, byte[] content) {
    return new Response(200, headers, Body.of(content));
  }
}
