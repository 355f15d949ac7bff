package org.martlet.proxyserver.s3.body;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.sign.BodyForm;
import org.martlet.proxyserver.s3.sign.ChunkSignatures;
import org.martlet.storageservice.checksum.ChecksumAlgorithm;
import org.martlet.storageservice.checksum.Hasher;

/// Decodes `aws-chunked`: finds the content among the frames, and checks them and their signatures.
///
/// Content is never buffered: a chunk's signature is checked after its last byte has passed, so the
/// content may be trusted only at the end of the body.
///
/// - Use: [#toContent], then [#passed] with that many bytes, in turns; [#end] after the last byte.
/// - Shape: `size;chunk-signature=…`, content, each with CR LF behind it; size 0 is the last. Then
///   lines `name:value`, possibly with empty lines around them: clients differ.
/// - Bounds: one line of [#MAX_LINE] bytes, and [#MAX_FIELDS] trailers.
/// - Source: Amazon's "Signature Calculations for the Authorization Header: Transferring Payload in
///   Multiple Chunks", and "… Including Trailing Headers".
final class AwsChunkedDecoder {
  static final int MAX_LINE = 1024;
  static final int MAX_FIELDS = 16;

  /// The least size of a signed chunk that is not the last.
  static final int MIN_SIGNED = 8192;

  private static final String SIGNATURE = "chunk-signature=";
  static final String TRAILER_SIGNATURE = "x-amz-trailer-signature";

  private enum State {
    HEAD,
    CONTENT,
    AFTER_CONTENT,
    TRAILERS
  }

  private final BodyForm form;
  private final long length;
  private final Optional<ChunkSignatures> signatures;
  private final Hasher sha256 = Hasher.of(ChecksumAlgorithm.SHA256);
  private final byte[] line = new byte[MAX_LINE];
  private final Map<String, String> trailers = new TreeMap<>();
  private int lineLength;
  private State state = State.HEAD;
  private String signature = "";

  /// Bytes of the announced content that are still to come.
  private long left;

  private long leftInChunk;
  private long chunkSize = MIN_SIGNED;
  private long chunks;

  /// @param length of the content
  AwsChunkedDecoder(BodyForm form, Optional<ChunkSignatures> signatures, long length) {
    this.form = form;
    this.signatures = signatures;
    this.length = length;
    this.left = length;
  }

  /// Reads frames up to the next content.
  ///
  /// @return how many bytes of content follow in the buffer; 0 if the buffer is used up
  /// @throws S3Exception if the frames or a signature are wrong
  int toContent(ByteBuffer in) {
    while (in.hasRemaining()) {
      if (state == State.CONTENT) {
        return (int) Math.min(leftInChunk, in.remaining());
      }
      @Nullable String text = line(in);
      if (text == null) {
        return 0;
      }
      switch (state) {
        case HEAD -> head(text);
        case AFTER_CONTENT -> afterContent(text);
        case TRAILERS -> trailer(text);
        case CONTENT -> throw new IllegalStateException("content is no line");
      }
    }
    return 0;
  }

  /// Takes content, in its order.
  void passed(ByteBuffer content) {
    int size = content.remaining();
    left -= size;
    leftInChunk -= size;
    if (form.isSigned()) {
      sha256.update(content);
    }
    if (leftInChunk == 0) {
      state = State.AFTER_CONTENT;
    }
  }

  /// Checks that the body is complete.
  ///
  /// @return the trailers by name in lower case
  Map<String, String> end() {
    if (state != State.TRAILERS || lineLength > 0) {
      throw cut("The body ended before its last chunk.");
    }
    if (left > 0) {
      throw cut("The body is " + left + " bytes shorter than x-amz-decoded-content-length.");
    }
    @Nullable String given = trailers.remove(TRAILER_SIGNATURE);
    if (form.isSigned() && (given != null || !trailers.isEmpty())) {
      checkTrailers(given);
    }
    return trailers;
  }

  private void checkTrailers(@Nullable String given) {
    if (given == null) {
      throw new S3Exception(
          ErrorCode.MALFORMED_TRAILER, "The trailer is not signed: send " + TRAILER_SIGNATURE);
    }
    StringBuilder canonical = new StringBuilder();
    trailers.forEach(
        (name, value) -> canonical.append(name).append(':').append(value).append('\n'));
    sha256.update(ByteBuffer.wrap(canonical.toString().getBytes(StandardCharsets.ISO_8859_1)));
    signatures.orElseThrow().checkTrailer(sha256.value(), given);
  }

  /// The next line without its end; null if its end has not arrived yet.
  private @Nullable String line(ByteBuffer in) {
    while (in.hasRemaining()) {
      byte b = in.get();
      if (b == '\n') {
        int end = lineLength > 0 && line[lineLength - 1] == '\r' ? lineLength - 1 : lineLength;
        if (end == lineLength && state != State.TRAILERS) {
          throw broken("A line of the aws-chunked encoding does not end with CR LF.");
        }
        lineLength = 0;
        return new String(line, 0, end, StandardCharsets.ISO_8859_1);
      }
      if (lineLength == MAX_LINE) {
        throw broken("A line between chunks is longer than " + MAX_LINE + " bytes.");
      }
      line[lineLength++] = b;
    }
    return null;
  }

  private void head(String text) {
    int semicolon = text.indexOf(';');
    long size = size(semicolon < 0 ? text : text.substring(0, semicolon));
    signature = semicolon < 0 ? "" : text.substring(semicolon + 1);
    if (form.isSigned()) {
      if (!signature.startsWith(SIGNATURE)) {
        throw broken("A chunk has no " + SIGNATURE);
      }
      signature = signature.substring(SIGNATURE.length());
      if (size > 0 && chunkSize < MIN_SIGNED) {
        throw new S3Exception(ErrorCode.INVALID_CHUNK_SIZE)
            .with("Chunk", Long.toString(chunks))
            .with("BadChunkSize", Long.toString(chunkSize));
      }
    }
    if (size > left) {
      throw S3Errors.incompleteBody(
          "The chunks have more content than x-amz-decoded-content-length says.",
          length,
          length - left + size);
    }
    chunks++;
    chunkSize = size;
    leftInChunk = size;
    if (size == 0) {
      checkChunk();
    }
    state = size == 0 ? State.TRAILERS : State.CONTENT;
  }

  private long size(String digits) {
    boolean valid = !digits.isEmpty() && digits.length() <= 15;
    for (int i = 0; valid && i < digits.length(); i++) {
      valid = digits.charAt(i) < 0x80 && Character.digit(digits.charAt(i), 16) >= 0;
    }
    if (!valid) {
      throw broken("A chunk does not begin with its size in hexadecimal.");
    }
    return Long.parseLong(digits, 16);
  }

  private void afterContent(String text) {
    if (!text.isEmpty()) {
      throw broken("A chunk is longer than its size.");
    }
    checkChunk();
    state = State.HEAD;
  }

  private void checkChunk() {
    if (form.isSigned()) {
      signatures.orElseThrow().checkChunk(sha256.value(), signature);
    }
  }

  private void trailer(String text) {
    if (text.isEmpty()) {
      return;
    }
    int colon = text.indexOf(':');
    if (colon <= 0 || !form.mayHaveTrailer() || text.chars().anyMatch(c -> c < ' ')) {
      throw broken("Something follows the last chunk that does not belong there.");
    }
    String name = FieldName.lower(text.substring(0, colon).strip());
    if (trailers.size() == MAX_FIELDS
        || trailers.putIfAbsent(name, text.substring(colon + 1).strip()) != null) {
      throw new S3Exception(ErrorCode.MALFORMED_TRAILER, "The trailer has too many fields.");
    }
  }

  private static S3Exception broken(String text) {
    return S3Errors.incompleteBody(text, -1, 0);
  }

  private S3Exception cut(String text) {
    return S3Errors.incompleteBody(text, length, length - left);
  }
}
