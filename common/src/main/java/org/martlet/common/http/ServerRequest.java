package org.martlet.common.http;

import java.net.InetSocketAddress;

/// A request to a server, with the facts that only the connection knows.
public interface ServerRequest {
  Request request();

  InetSocketAddress remoteAddress();

  /// Whether the client uses TLS with this server.
  default boolean isSecure() {
    return false;
  }

  /// The version of TLS, such as `1.3`; empty without TLS.
  default String tlsVersion() {
    return "";
  }

  /// Whether the sender is known to be a server of the cluster, so that the request needs no
  /// signature: see [HttpClient#exchange].
  default boolean isAdmitted() {
    return false;
  }

  /// Whether the answer's body may have [org.martlet.common.http.wire.PipedChunk]s: it goes to a
  /// socket as it is.
  default boolean takesPipes() {
    return false;
  }

  /// Whether the server has closed the connection because it stops. To the handler, that looks as
  /// if the client had gone.
  default boolean wasCutOff() {
    return false;
  }

  /// Whether the client waits for `100 Continue` before it sends the body. The server sends it
  /// automatically when the body is first pulled. If the response comes before that, the body is
  /// never read.
  boolean expectsContinue();

  /// Sends `100 Continue` now, with these headers; at most once, and not after the body was pulled.
  void sendContinue(Headers headers);

  /// Lets the request's body pause for a multiple of the usual time; call this before it is read.
  default void allowPauses(int times) {}

  /// Sets the storage policy of the request for the metrics; call this before the answer.
  default void concerns(int policyIndex) {}

  /// Says for the metrics what the request is about, where its path does not tell.
  default void addresses(UrlForm.Resource resource) {}

  /// The body's declared length, or -1 for chunked; never negative otherwise.
  default long declaredLength() {
    return request().body().length();
  }
}
