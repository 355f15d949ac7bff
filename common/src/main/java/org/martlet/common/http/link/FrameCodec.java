package org.martlet.common.http.link;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Preconditions;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.wire.BadMessage;

/// The bytes of the frames at one end of a link. Each direction numbers the names of its fields, so
/// frames must be decoded in the order in which they were encoded.
///
/// - Source: `docs/internals/protocol/links.md`.
/// - Threads: one at a time.
public final class FrameCodec {
  /// The most bytes of a frame's fields, with their lengths.
  private static final int MAX_FIELDS = 60 << 10;

  /// The most bytes of a frame, after its length.
  static final int MAX_FRAME = Frame.MAX_BODY + MAX_FIELDS + (16 << 10);

  private static final byte PROOF = 1;
  private static final byte ADMITTED = 2;
  private static final byte ASK = 3;
  private static final byte ANSWER = 4;
  private static final byte USE_HTTP = 5;
  private static final byte LEAVING = 6;

  /// Codes below this one are numbers of names. After it, a name follows and gets the next number.
  private static final int NEW_NAME = 254;

  /// A name follows, and gets no number.
  private static final int RARE_NAME = 255;

  private static final int LONGEST_NUMBERED = 64;

  /// A code and two lengths.
  private static final int FIELD_BYTES = 5;

  /// Length, kind, id, and at most three counts.
  private static final int FIXED_BYTES = 4 + 1 + 4 + 3 * 2;

  private final Map<String, Integer> sentNames = new HashMap<>();
  private final List<String> receivedNames = new ArrayList<>();

  /// Whether a frame has room for these fields.
  public static boolean fits(Headers headers) {
    return bytesOf(headers) <= MAX_FIELDS;
  }

  private static int bytesOf(Headers headers) {
    int bytes = 0;
    for (int i = 0; i < headers.size(); i++) {
      bytes += FIELD_BYTES + headers.nameAt(i).length() + headers.valueAt(i).length();
    }
    return bytes;
  }

  /// A frame with its length, up to its body.
  ByteBuffer head(Frame frame) {
    ByteBuffer out =
        switch (frame) {
          case Frame.Proof proof -> begin(PROOF, 0, 0);
          case Frame.Admitted admitted -> begin(ADMITTED, 0, 0);
          case Frame.Leaving leaving -> begin(LEAVING, 0, 0);
          case Frame.UseHttp refusal -> begin(USE_HTTP, refusal.id(), 0);
          case Frame.Ask ask -> {
            int bytes = ask.method().length() + ask.target().length() + bytesOf(ask.headers());
            ByteBuffer begun = begin(ASK, ask.id(), bytes);
            put(begun, ask.method());
            put(begun, ask.target());
            yield put(begun, ask.headers());
          }
          case Frame.Answer answer ->
              put(
                  begin(ANSWER, answer.id(), bytesOf(answer.headers()))
                      .putShort((short) answer.status()),
                  answer.headers());
        };
    int length = out.position() - Integer.BYTES + frame.body().size();
    Preconditions.checkArgument(length <= MAX_FRAME, "a frame of %s bytes", length);
    return out.putInt(0, length).flip();
  }

  private static ByteBuffer begin(byte kind, int id, int bytes) {
    return ByteBuffer.allocate(FIXED_BYTES + bytes).putInt(0).put(kind).putInt(id);
  }

  private ByteBuffer put(ByteBuffer out, Headers headers) {
    out.putShort((short) headers.size());
    for (int i = 0; i < headers.size(); i++) {
      String name = headers.nameAt(i);
      Integer number = sentNames.get(name);
      if (number != null) {
        out.put(number.byteValue());
      } else if (deservesNumber(name)) {
        sentNames.put(name, sentNames.size());
        put(out.put((byte) NEW_NAME), name);
      } else {
        put(out.put((byte) RARE_NAME), name);
      }
      put(out, headers.valueAt(i));
    }
    return out;
  }

  /// Users choose the names of their metadata, and could take all numbers.
  private boolean deservesNumber(String name) {
    return sentNames.size() < NEW_NAME
        && name.length() <= LONGEST_NUMBERED
        && !FieldName.lower(name).contains("-meta-");
  }

  private static void put(ByteBuffer out, String text) {
    out.putShort((short) text.length()).put(text.getBytes(ISO_8859_1));
  }

  /// @param frame the bytes after the length; the result keeps them
  Frame decode(byte[] frame) throws BadMessage {
    ByteBuffer in = ByteBuffer.wrap(frame);
    try {
      byte kind = in.get();
      int id = in.getInt();
      Frame decoded =
          switch (kind) {
            case PROOF -> new Frame.Proof(rest(in));
            case ADMITTED -> new Frame.Admitted();
            case LEAVING -> new Frame.Leaving();
            case USE_HTTP -> new Frame.UseHttp(id);
            case ASK -> new Frame.Ask(id, text(in), text(in), fields(in), rest(in));
            case ANSWER -> new Frame.Answer(id, status(in), fields(in), rest(in));
            default -> throw new BadMessage("a frame of the unknown kind " + kind);
          };
      if (in.hasRemaining()) {
        throw new BadMessage("bytes follow the end of a frame");
      }
      return decoded;
    } catch (BufferUnderflowException e) {
      throw new BadMessage("a frame ends too early");
    } catch (IllegalArgumentException e) {
      throw new BadMessage("a field of a frame has a forbidden character");
    }
  }

  private static int status(ByteBuffer in) throws BadMessage {
    int status = in.getShort();
    if (status < 200 || status > 599) {
      throw new BadMessage("an answer with the status " + status);
    }
    return status;
  }

  private Headers fields(ByteBuffer in) throws BadMessage {
    Headers headers = new Headers();
    for (int left = Short.toUnsignedInt(in.getShort()); left > 0; left--) {
      int code = Byte.toUnsignedInt(in.get());
      if (code < receivedNames.size()) {
        headers.addValue(receivedNames.get(code), text(in));
      } else if (code >= NEW_NAME) {
        String name = text(in);
        headers.add(name, text(in));
        number(name, code);
      } else {
        throw new BadMessage("a field's name has a number that was never given");
      }
    }
    return headers;
  }

  private void number(String name, int code) throws BadMessage {
    if (code == NEW_NAME) {
      if (receivedNames.size() == NEW_NAME || name.length() > LONGEST_NUMBERED) {
        throw new BadMessage("a field's name can get no number");
      }
      // Then a comparison with a constant ends at the reference.
      receivedNames.add(name.intern());
    }
  }

  private static String text(ByteBuffer in) {
    int length = Short.toUnsignedInt(in.getShort());
    if (length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    String text = new String(in.array(), in.arrayOffset() + in.position(), length, ISO_8859_1);
    in.position(in.position() + length);
    return text;
  }

  private static Chunk rest(ByteBuffer in) throws BadMessage {
    if (in.remaining() > Frame.MAX_BODY) {
      throw new BadMessage("a frame with a body of " + in.remaining() + " bytes");
    }
    Chunk rest = Chunk.of(in.array(), in.arrayOffset() + in.position(), in.remaining());
    in.position(in.limit());
    return rest;
  }
}
