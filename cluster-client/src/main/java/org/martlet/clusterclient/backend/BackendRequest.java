package org.martlet.clusterclient.backend;

import java.util.function.Supplier;
import org.martlet.common.http.Body;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.DeviceChange;

/// A request to storage servers, the same for each of them.
///
/// @param method e.g. `PUT`
/// @param path the account, container or object
/// @param query the text after the question mark, percent-encoded; may be empty
/// @param headers for the server; signature, transaction id and replica index are added to each
///     request
/// @param body makes a new body for each device
/// @param transactionId for the logs of both sides
public record BackendRequest(
    String method,
    ObjectPath path,
    String query,
    Headers headers,
    Supplier<Body> body,
    String transactionId) {
  public static BackendRequest of(
      String method, ObjectPath path, Headers headers, String transactionId) {
    return new BackendRequest(method, path, "", headers, Body::empty, transactionId);
  }

  /// A change of an object in a storage policy.
  public static BackendRequest of(
      DeviceChange change, ObjectPath object, int policy, String transactionId) {
    Headers headers = CommandCodec.encode(change).set(BackendHeaders.POLICY_INDEX, policy);
    return of(CommandCodec.method(change.command()), object, headers, transactionId);
  }

  /// A GET or HEAD of an object in a storage policy.
  ///
  /// @param selection from [org.martlet.common.protocol.Selection#encode]; this adds to it
  public static BackendRequest read(
      boolean withBody, Headers selection, ObjectPath object, int policy, String transactionId) {
    selection.set(BackendHeaders.POLICY_INDEX, policy);
    return of(withBody ? "GET" : "HEAD", object, selection, transactionId);
  }

  /// The same request for the head of the whole resource: without a range and without conditions.
  BackendRequest asHead() {
    Headers plain = headers.copy().remove("Range");
    Conditions.NAMES.forEach(plain::remove);
    return new BackendRequest("HEAD", path, query, plain, Body::empty, transactionId);
  }

  /// The same read of an object, for nothing but its [org.martlet.common.protocol.ShownState].
  BackendRequest forState() {
    BackendRequest head = asHead();
    head.headers.set(BackendHeaders.STATE_ONLY, "true");
    return head;
  }

  /// Whether it writes a record whose body lies in fragments. Only primaries may get that: on a
  /// handoff, it could outlast the removal of its body.
  boolean isCoded() {
    return headers.contains(Attributes.CODED);
  }

  public BackendRequest withQuery(String rawQuery) {
    return new BackendRequest(method, path, rawQuery, headers, body, transactionId);
  }

  public BackendRequest withHeaders(Headers others) {
    return new BackendRequest(method, path, query, others, body, transactionId);
  }

  public BackendRequest withBody(Supplier<Body> other) {
    return new BackendRequest(method, path, query, headers, other, transactionId);
  }

  /// Path and query on the wire.
  String target(BackendNode node) {
    String where =
        "/"
            + PercentCoding.encodePath(node.device().device())
            + "/"
            + node.partition().value()
            + PercentCoding.encodePath(path.toString());
    return query.isEmpty() ? where : where + "?" + query;
  }
}
