package org.martlet.background.backend;

import org.martlet.common.http.Headers;
import org.martlet.common.protocol.ObjectHead;

/// A whole answer in memory, with a status below 500.
public final class Reply {
  private final int status;
  private final Headers headers;
  private final byte[] body;

  public Reply(int status, Headers headers, byte[] body) {
    this.status = status;
    this.headers = headers;
    this.body = body;
  }

  public int status() {
    return status;
  }

  public Headers headers() {
    return headers;
  }

  public byte[] body() {
    return body;
  }

  public boolean isSuccess() {
    return status / 100 == 2;
  }

  /// What the reply says about an object.
  public ObjectHead head() {
    return ObjectHead.of(status, headers);
  }
}
