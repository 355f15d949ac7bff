package org.martlet.common.fragment;

import java.util.List;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CodedBody;

/// Makes the requests about the fragments of one body policy on one device. The caller adds the
/// transaction id, signs and sends them.
///
/// - Errors: besides the statuses below, 503 if the device is busy, and 507 if it is unusable.
/// - Source: `docs/internals/protocol/fragments.md`.
///
/// @param device its name, as in the ring
public record FragmentRequests(String device, int policy) {
  /// Follows the device's name in every path.
  public static final String PREFIX = "/fragments/";

  /// Stores a fragment whose description is known. 201: it is durable, perhaps since an earlier
  /// request; 422: its length or CRC is not that of the description; 507: the device is full.
  public Request put(ObjectPath owner, CodedBody body, int index, Body bytes) {
    return put(owner, body.id(), index, trailers(body), bytes);
  }

  /// The same for bytes in chunks that end with [#trailers].
  ///
  /// @param length of the fragment, as expected; -1 if unknown
  public Request putStreamed(ObjectPath owner, BodyId id, int index, long length, Body bytes) {
    Headers headers = new Headers();
    if (length >= 0) {
      headers.set(BackendHeaders.LENGTH_HINT, length);
    }
    return put(owner, id, index, headers, bytes);
  }

  public static Headers trailers(CodedBody body) {
    return Headers.of(Attributes.CODED, body.text());
  }

  private Request put(ObjectPath owner, BodyId id, int index, Headers headers, Body bytes) {
    String query =
        "&id=" + id + "&index=" + index + "&owner=" + PercentCoding.encodePath(owner.toString());
    return new Request("PUT", target("fragment", query), headers, bytes);
  }

  /// Reads a whole fragment: 200, or 404 if it is absent or was just found damaged.
  /// [BackendHeaders#VERIFIES] works as for objects.
  public Request get(FragmentName name) {
    return ask("GET", "fragment", "&name=" + name);
  }

  /// The same for a part: 206 with `Content-Range`.
  public Request get(FragmentName name, ByteRange range) {
    Request get = get(name);
    get.headers().add("Range", "bytes=" + range.start() + "-" + (range.end() - 1));
    return get;
  }

  /// 204 with [FragmentsHere], also if the device has no fragment.
  public Request look(BodyName body) {
    return ask("GET", "body", "&name=" + body);
  }

  /// 204: for the time of grace, the device drops no fragment of the body as garbage.
  public Request hold(BodyName body) {
    return ask("POST", "hold", "&name=" + body);
  }

  /// 204 with [BackendHeaders#HELD]: whether a hold keeps the body.
  public Request isHeld(BodyName body) {
    return ask("GET", "hold", "&name=" + body);
  }

  /// 202: the device's repair hears that these fragments are not on their primaries.
  public Request missed(List<FragmentName> names) {
    return post("missed", "", FragmentLists.NAMES.encode(names));
  }

  Request ask(String method, String what, String query) {
    return Request.withoutBody(method, target(what, query), new Headers());
  }

  Request post(String what, String query, byte[] list) {
    return post(what, query, Body.of(list));
  }

  Request post(String what, String query, Body body) {
    return new Request("POST", target(what, query), new Headers(), body);
  }

  private String target(String what, String query) {
    return "/" + device + PREFIX + what + "?policy=" + policy + query;
  }
}
