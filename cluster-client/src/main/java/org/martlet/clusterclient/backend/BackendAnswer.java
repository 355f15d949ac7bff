package org.martlet.clusterclient.backend;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.ObjectHead;

/// The answer of all storage servers together.
///
/// @param status 200 to 599; 503 if too few servers agreed
/// @param headers of the chosen answer; empty if there is none
/// @param body of the chosen answer, to be read to its end or closed; empty for a change
/// @param node the device that sent the chosen answer
public record BackendAnswer(int status, Headers headers, Body body, Optional<BackendNode> node) {
  /// @param headers null for none
  public static BackendAnswer withoutBody(int status, @Nullable Headers headers) {
    return new BackendAnswer(
        status, headers == null ? new Headers() : headers, Body.empty(), Optional.empty());
  }

  /// What the response to a GET or HEAD of an object says about it.
  public ObjectHead head() {
    return ObjectHead.of(status, headers);
  }

  /// Discards the body without waiting for it.
  public void discard() {
    UnwantedBody.discard(body);
  }

  public boolean isSuccess() {
    return status / 100 == 2;
  }

  /// Whether it shows a loss record. That can be a 503, or the head without its body.
  public boolean isLost() {
    return head().isLost();
  }
}
