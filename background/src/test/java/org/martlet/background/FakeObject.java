package org.martlet.background;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.TreeMap;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.RangeSelection;
import org.martlet.common.http.Response;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ManifestAppendix;

/// One object on one device, by the object server's rules: three registers and a join.
public final class FakeObject {
  public Timestamp data = Timestamp.ZERO;
  boolean deleted = true;
  boolean marker;
  String etag = "";
  public byte[] body = new byte[0];
  public Timestamp typed = Timestamp.ZERO;
  String type = "";
  public Timestamp metadata = Timestamp.ZERO;
  public TreeMap<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  boolean isLive() {
    return !deleted;
  }

  long deleteAt() {
    return Long.parseLong(headers.getOrDefault("X-Delete-At", "0"));
  }

  Timestamp newest() {
    return Timestamp.max(data, Timestamp.max(typed, metadata));
  }

  /// Takes over what another replica has that is newer.
  public void merge(FakeObject other) {
    if (other.data.isAfter(data)) {
      data = other.data;
      deleted = other.deleted;
      marker = other.marker;
      etag = other.etag;
      body = other.body;
    }
    if (other.typed.isAfter(typed)) {
      typed = other.typed;
      type = other.type;
    }
    if (other.metadata.isAfter(metadata)) {
      metadata = other.metadata;
      headers = other.headers;
    }
  }

  /// Makes it look as a proxy with keys stores it: noise, and for a manifest the appendix.
  public void encrypt() throws IOException {
    byte[] noise = new byte[body.length + 16];
    new Random(1).nextBytes(noise);
    boolean isManifest = headers.containsKey(Attributes.SLO_FLAG);
    body = isManifest ? Bytes.concat(noise, ManifestAppendix.of(body)) : noise;
    headers.put(Attributes.CRYPTO, "opaque");
  }

  Response answer(boolean withBody, Headers request) {
    if (headers.containsKey(Attributes.CRYPTO)
        && !request.contains(BackendHeaders.KNOWS_ENCRYPTION)) {
      return Response.empty(501);
    }
    if (withBody
        && headers.containsKey(Attributes.CODED)
        && !request.contains(BackendHeaders.KNOWS_FRAGMENTS)) {
      return Response.empty(501);
    }
    Headers told = new Headers();
    headers.forEach(told::set);
    told.set("Content-Type", type)
        .set("ETag", etag)
        .set("X-Timestamp", metadata.normal())
        .set("X-Backend-Timestamp", newest().internal())
        .set("X-Backend-Data-Timestamp", data.internal());
    if (withBody) {
      String crc = HexFormat.of().toHexDigits(Hashing.crc32c().hashBytes(body).asInt());
      told.set(BackendHeaders.CRC32C, headers.getOrDefault(BackendHeaders.CRC32C, crc));
    } else {
      told.set("Content-Length", body.length);
    }
    if (RangeSelection.of(request.get("Range"), body.length)
        instanceof RangeSelection.Parts parts) {
      ByteRange part = parts.ranges().getFirst();
      return new Response(
          206, told, Body.of(Arrays.copyOfRange(body, (int) part.start(), (int) part.end())));
    }
    return new Response(200, told, withBody ? Body.of(body) : Body.empty());
  }
}
