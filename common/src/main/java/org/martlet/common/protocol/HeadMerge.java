package org.martlet.common.protocol;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;

/// Merges the heads of several devices about one object, as replicas do. One device may have missed
/// a POST, and another one the PUT before it. Then no device has the newest state.
///
/// - The body or tombstone with the newest data clock wins, even against newer metadata.
/// - Metadata and content type belong to a version: the newest of each wins, from any body.
/// - Registers belong to one body: the newest of each wins. If two have the same clock, the greater
///   value wins, because extending a retention keeps its clock.
/// - Invariant: every choice follows a total order, so the result depends only on the set of heads.
final class HeadMerge {
  private static final Comparator<ObjectHead> BY_BODY =
      Comparator.comparing((ObjectHead head) -> head.namedData().orElseGet(head::stored))
          .thenComparing(ObjectHead::stored)
          .thenComparing(ObjectHead::state)
          .thenComparing(ObjectHead::formEtag)
          .thenComparing(ObjectHead::attributes, HeadMerge::compareText);

  private HeadMerge() {}

  static ObjectHead newestBody(List<ObjectHead> heads) {
    return Collections.max(heads, BY_BODY);
  }

  /// The headers of a body with the newest parts of all heads; its own if nothing is newer.
  static Headers updated(ObjectHead body, List<ObjectHead> heads) {
    Headers headers = body.attributes();
    if (!body.isLive()) {
      return headers;
    }
    VersionId version = body.version();
    List<ObjectHead> ofVersion = live(heads, head -> head.version().equals(version));
    ObjectHead metadata = newest(body, ofVersion, ObjectHead::metadata);
    if (metadata != body) {
      headers = replaced(headers, metadata, HeadMerge::isOfMetadata);
    }
    ObjectHead type = newest(body, ofVersion, ObjectHead::typed);
    if (type != body) {
      headers =
          replaced(headers, type, named("Content-Type", BackendHeaders.CONTENT_TYPE_TIMESTAMP));
    }
    Timestamp data = body.data();
    List<ObjectHead> ofBody = live(heads, head -> head.data().equals(data));
    for (Register kind : Register.values()) {
      ObjectHead register = newestRegister(body, ofBody, kind);
      if (register != body) {
        headers = replaced(headers, register, named(kind.header(), kind.clockHeader()));
      }
    }
    return headers;
  }

  private static List<ObjectHead> live(List<ObjectHead> heads, Predicate<ObjectHead> wanted) {
    return heads.stream().filter(head -> head.isLive() && wanted.test(head)).toList();
  }

  private static ObjectHead newest(
      ObjectHead body, List<ObjectHead> heads, Function<ObjectHead, Timestamp> clock) {
    return greatest(body, heads, Comparator.comparing(clock));
  }

  private static ObjectHead newestRegister(ObjectHead body, List<ObjectHead> heads, Register kind) {
    return greatest(
        body,
        heads,
        Comparator.comparing((ObjectHead head) -> head.registerClock(kind))
            .thenComparing(head -> head.register(kind)));
  }

  /// The body's own head, unless another one is greater.
  private static ObjectHead greatest(
      ObjectHead body, List<ObjectHead> heads, Comparator<ObjectHead> order) {
    return heads.stream()
        .filter(head -> head != body && order.compare(head, body) > 0)
        .max(order.thenComparing(BY_BODY))
        .orElse(body);
  }

  private static Headers replaced(Headers headers, ObjectHead from, Predicate<String> isOfPart) {
    Headers result = headers.copy().removeIf(isOfPart);
    from.attributes()
        .forEach(
            (name, value) -> {
              if (isOfPart.test(name)) {
                result.addParsed(name, value);
              }
            });
    return result;
  }

  private static boolean isOfMetadata(String name) {
    return Attributes.kind(name).isReplacedByPost()
        || named(BackendHeaders.TIMESTAMP, "Last-Modified").test(name);
  }

  private static Predicate<String> named(String one, String other) {
    return name -> FieldName.same(name, one) || FieldName.same(name, other);
  }

  private static int compareText(Headers a, Headers b) {
    int order = 0;
    for (int i = 0; order == 0 && i < Math.min(a.size(), b.size()); i++) {
      order = a.nameAt(i).compareTo(b.nameAt(i));
      order = order != 0 ? order : a.valueAt(i).compareTo(b.valueAt(i));
    }
    return order != 0 ? order : Integer.compare(a.size(), b.size());
  }
}
