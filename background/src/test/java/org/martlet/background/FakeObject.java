package org.martlet.background;

import com.google.common.hash.Hashing;
import java.util.HexFormat;
import java.util.Random;
import java.util.TreeMap;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;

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

  /// Makes it look as a proxy with keys stores it.
  void encrypt() {
    body = new byte[body.length + 16];
    new Random(1).nextBytes(body);
    headers.put(Attributes.CRYPTO, "opaque");
  }

  Response answer(boolean withBody, Headers request) {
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
    return new Response(200, told, withBody ? Body.of(body) : Body.empty());
  }
}
