package org.martlet.storageservice.hashes;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.ProducedBody;
import org.martlet.common.json.Json;
import org.martlet.common.protocol.SealedHash;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// A page in JSON with its hashes opened, a piece at a time. All other fields are copied.
final class OpenedJson implements ProducedBody.Source {
  private static final Set<String> HASHES = Set.of("hash", "s3_etag", "slo_etag", "symlink_etag");
  private static final int PIECE_BYTES = 32 << 10;

  private final BlockingBody page;
  private final HashOpener hashes;
  private final boolean namesKeys;
  private final ByteArrayOutputStream piece = new ByteArrayOutputStream();
  private final JsonGenerator out = Json.MAPPER.createGenerator(piece);
  private @Nullable JsonParser parser;

  OpenedJson(Body page, HashOpener hashes, boolean namesKeys) {
    this.namesKeys = namesKeys;
    this.page = new BlockingBody(page);
    this.hashes = hashes;
  }

  @Override
  public byte[] produce() throws IOException {
    piece.reset();
    try {
      if (parser == null) {
        parser = Json.MAPPER.createParser(page.stream());
      }
      copy(parser);
    } catch (JacksonException e) {
      throw new IOException("a server's listing is not JSON or broke off", e);
    }
    return piece.toByteArray();
  }

  private void copy(JsonParser in) {
    while (piece.size() < PIECE_BYTES && in.nextToken() != null) {
      @Nullable String field = in.hasToken(JsonToken.VALUE_STRING) ? in.currentName() : null;
      if (field != null && HASHES.contains(field)) {
        out.writeString(hashes.open(in.getString()));
        if (namesKeys && field.equals("hash")) {
          SealedHash.parse(in.getString())
              .ifPresent(hash -> out.writeStringProperty("sealed_with", hash.key()));
        }
      } else {
        out.copyCurrentEvent(in);
      }
    }
    out.flush();
  }

  @Override
  public void close() {
    page.close();
  }
}
