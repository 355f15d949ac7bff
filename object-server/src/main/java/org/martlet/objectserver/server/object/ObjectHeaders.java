package org.martlet.objectserver.server.object;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Refused;
import org.martlet.objectserver.state.Forms;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.ObjectState;

/// The headers of a request that are stored with an object.
///
/// Names are stored in one form (`X-Object-Meta-Color`), so that replicas have equal records even
/// if the requests used different cases. Values are stored as they were on the wire, one char per
/// byte.
///
/// @param data the headers that stay with the body after a POST
/// @param metadata the headers that a POST replaces
record ObjectHeaders(HeaderMap data, HeaderMap metadata) {
  /// The most bytes for names and values of one object together, as on the wire. Proxies accept
  /// 64 KiB; encryption adds a third, and system metadata the rest.
  static final int MAX_BYTES = 112 * 1024;

  private static final String OVERRIDE = FieldName.lower(BackendHeaders.LISTING_OVERRIDE_PREFIX);

  /// The headers that a PUT stores.
  ///
  /// @param trailers metadata that came after the body; replaces headers of the same name
  /// @throws Refused 400 if it is too much, or invalid
  static ObjectHeaders ofPut(Headers request, Headers trailers) {
    Map<String, String> data = new TreeMap<>();
    Map<String, String> metadata = new TreeMap<>();
    collect(request, data, metadata);
    if (!trailers.isEmpty()) {
      Map<String, String> laterData = new TreeMap<>();
      Map<String, String> laterMetadata = new TreeMap<>();
      collect(trailers, laterData, laterMetadata);
      data.putAll(laterData);
      metadata.putAll(laterMetadata);
    }
    data.remove(Attributes.CONTENT_ETAG);
    return checked(data, metadata);
  }

  /// The headers that a POST replaces.
  ///
  /// @throws Refused 400 if it is too much, or invalid
  static HeaderMap ofPost(Headers request) {
    Map<String, String> metadata = new TreeMap<>();
    collect(request, new TreeMap<>(), metadata);
    return checked(Map.of(), metadata).metadata;
  }

  private static ObjectHeaders checked(Map<String, String> data, Map<String, String> metadata) {
    long bytes = 0;
    for (Map<String, String> kept : List.of(data, metadata)) {
      for (Map.Entry<String, String> header : kept.entrySet()) {
        bytes += header.getKey().length() + header.getValue().length();
      }
    }
    if (bytes > MAX_BYTES) {
      throw new Refused(400, "The metadata is larger than " + MAX_BYTES + " bytes");
    }
    checkDeleteAt(metadata);
    return new ObjectHeaders(HeaderMap.of(data), HeaderMap.of(metadata));
  }

  /// Accepts a time in the past: it may have passed since the proxy checked it.
  private static void checkDeleteAt(Map<String, String> metadata) {
    String value = metadata.remove(Expiry.DELETE_AT);
    long seconds = value == null ? 0 : BackendFields.seconds(Expiry.DELETE_AT, value);
    if (seconds == 0) {
      return;
    }
    metadata.put(Expiry.DELETE_AT, Long.toString(seconds));
  }

  private static void collect(
      Headers from, Map<String, String> data, Map<String, String> metadata) {
    Map<String, String> overrides = new TreeMap<>();
    from.forEach(
        (name, value) -> {
          String lower = FieldName.lower(name);
          switch (Attributes.kind(lower)) {
            case DATA, OF_WHOLE, OF_SLO ->
                data.merge(FieldName.canonical(lower), value, (a, b) -> a + "," + b);
            case METADATA, OF_DLO ->
                metadata.merge(FieldName.canonical(lower), value, (a, b) -> a + "," + b);
            case NONE -> override(lower, value, overrides);
          }
        });
    overrides.forEach(data::putIfAbsent);
  }

  /// Stores the values that a listing must show instead of the object's own as system metadata,
  /// because the server may have to build a row again long after the request. If the request has
  /// such system metadata itself, that wins.
  private static void override(String lower, String value, Map<String, String> to) {
    if (!lower.startsWith(OVERRIDE)) {
      return;
    }
    String what = lower.substring(OVERRIDE.length());
    if (what.equals("etag") || what.equals("size") || what.equals("content-type")) {
      to.put(Attributes.LISTED + FieldName.canonical(what), value);
    }
  }

  /// Adds all stored headers to an answer.
  static void write(HeaderMap kept, Headers to) {
    kept.entries().forEach(to::add);
    if (kept.get(Attributes.CONTENT_ETAG) != null) {
      to.remove(Attributes.CONTENT_ETAG);
    }
  }

  /// Adds the stored headers and the ETag of a live object to an answer.
  static void show(ObjectState state, Headers to) {
    write(state.data().headers(), to);
    write(state.metadata().headers(), to);
    to.add("ETag", Forms.shownEtag(state.data()));
    if (state.data().headers().get(Attributes.CONTENT_ETAG) != null) {
      to.add(BackendHeaders.FORM_ETAG, state.data().etag().toString());
    }
  }

  /// The first of these stored headers that exists, null for none.
  static @Nullable String firstOf(String commaSeparated, HeaderMap data, HeaderMap metadata) {
    for (String name : commaSeparated.split(",")) {
      String canonical = FieldName.canonical(FieldName.lower(name.strip()));
      @Nullable String value = data.get(canonical);
      value = value == null ? metadata.get(canonical) : value;
      if (value != null) {
        return value;
      }
    }
    return null;
  }
}
