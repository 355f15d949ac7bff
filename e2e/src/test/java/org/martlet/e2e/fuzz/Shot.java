package org.martlet.e2e.fuzz;

import com.google.common.primitives.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// One request, right or wrong. Texts hold one byte a char.
final class Shot {
  private final String line;
  private final List<String> fields = new ArrayList<>();
  private byte[] body = new byte[0];

  /// @param line method and target
  Shot(String line) {
    this.line = line;
  }

  Shot with(String name, String value) {
    fields.add(name + ": " + value);
    return this;
  }

  Shot body(byte[] bytes) {
    body = bytes;
    return this;
  }

  Shot body(String text) {
    return body(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  /// The request with a correct frame.
  byte[] bytes() {
    List<String> head = new ArrayList<>(List.of(line + " HTTP/1.1", "Host: localhost"));
    head.addAll(fields);
    head.add("Content-Length: " + body.length + "\r\n\r\n");
    return Bytes.concat(String.join("\r\n", head).getBytes(StandardCharsets.ISO_8859_1), body);
  }

  /// Now and then the frame is wrong, too.
  byte[] bytes(Dice dice) {
    boolean isChunked = dice.oneIn(10);
    List<String> head = new ArrayList<>(List.of(line + " HTTP/1.1", "Host: localhost"));
    head.addAll(fields);
    if (isChunked) {
      head.add("Transfer-Encoding: chunked");
    } else if (body.length > 0 || line.startsWith("P")) {
      head.add("Content-Length: " + (dice.oneIn(40) ? dice.odd() : body.length));
    }
    byte[] lines = (String.join("\r\n", head) + "\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1);
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.writeBytes(dice.oneIn(30) ? dice.spoilt(lines) : lines);
    byte[] sent = isChunked ? chunked(dice) : body;
    all.writeBytes(dice.oneIn(40) ? dice.spoilt(sent) : sent);
    return all.toByteArray();
  }

  private byte[] chunked(Dice dice) {
    ByteArrayOutputStream chunks = new ByteArrayOutputStream();
    for (int at = 0; at < body.length; ) {
      int length = Math.min(body.length - at, 1 + dice.below(2000));
      chunks.writeBytes((Integer.toHexString(length) + "\r\n").getBytes(StandardCharsets.US_ASCII));
      chunks.write(body, at, length);
      chunks.writeBytes(new byte[] {'\r', '\n'});
      at += length;
    }
    chunks.writeBytes("0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    return chunks.toByteArray();
  }
}
