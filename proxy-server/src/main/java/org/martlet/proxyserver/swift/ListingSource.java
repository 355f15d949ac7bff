package org.martlet.proxyserver.swift;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.martlet.common.http.ProducedBody;
import org.martlet.common.json.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ObjectNode;

/// Reads rows from a server's JSON as a stream and renders about [#PIECE_CHARS] at a time, so that
/// no whole listing is in memory.
final class ListingSource implements ProducedBody.Source {
  private static final int PIECE_CHARS = 64 << 10;
  private static final ObjectReader ROWS =
      Json.MAPPER.readerFor(ObjectNode.class).without(StreamReadFeature.AUTO_CLOSE_SOURCE);

  private final InputStream input;
  private final MappingIterator<ObjectNode> rows;
  private final ListingRendering rendering;
  private boolean first = true;
  private boolean started;
  private boolean ended;

  /// @throws IOException if the server's answer is no listing
  ListingSource(InputStream input, ListingRendering rendering) throws IOException {
    this.input = input;
    this.rendering = rendering;
    try {
      this.rows = ROWS.readValues(input);
    } catch (JacksonException e) {
      input.close();
      throw broken(e);
    }
  }

  @Override
  public byte[] produce() throws IOException {
    if (ended) {
      return new byte[0];
    }
    StringBuilder out = new StringBuilder(4096);
    if (!started) {
      started = true;
      rendering.start(out);
    }
    try {
      while (out.length() < PIECE_CHARS && rows.hasNextValue()) {
        rendering.row(rows.nextValue(), first, out);
        first = false;
      }
      if (out.length() < PIECE_CHARS) {
        ended = true;
        rendering.end(out);
      }
    } catch (JacksonException e) {
      throw broken(e);
    }
    return out.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static IOException broken(JacksonException e) {
    return new IOException("a server's listing is not JSON or broke off", e);
  }

  @Override
  public void close() {
    try {
      try {
        rows.close();
      } finally {
        input.close();
      }
    } catch (IOException | JacksonException e) {
      throw new IllegalStateException("closing what only reads memory cannot fail", e);
    }
  }
}
