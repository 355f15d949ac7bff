package org.martlet.common.protocol;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.martlet.common.json.Json;
import tools.jackson.core.JsonGenerator;

/// Builds the clear bytes that follow the encrypted manifest of a static large object. They name
/// its segments and nothing else, so that finding and deleting segments needs no key.
///
/// - Shape: a list that [SegmentNames] reads, then the footer: the list's length (4 bytes, big
///   endian) and `SEG1`. See docs/internals/disk-format.md.
/// - Errors: [IOException] if the text is not a manifest. Then it must not be stored.
/// - Memory: the names.
/// - Threads: one at a time; never blocks.
public final class ManifestAppendix {
  /// The length of the footer, with which the stored body ends.
  public static final int FOOTER_BYTES = 8;

  private static final int MAGIC = 'S' << 24 | 'E' << 16 | 'G' << 8 | '1';

  /// Four times the longest manifest that a client may send.
  private static final int MAX_LIST_BYTES = 64 << 20;

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final JsonGenerator list = Json.MAPPER.createGenerator(bytes).writeStartArray();
  private final SegmentNames names = new SegmentNames(this::add);

  public ManifestAppendix() {}

  /// The appendix of a whole manifest.
  public static byte[] of(byte[] manifest) throws IOException {
    ManifestAppendix appendix = new ManifestAppendix();
    appendix.feed(ByteBuffer.wrap(manifest));
    return appendix.finish();
  }

  /// Takes the next bytes of the manifest's plaintext, and leaves the buffer as it is.
  public void feed(ByteBuffer manifest) throws IOException {
    names.feed(manifest);
    if (bytes.size() > MAX_LIST_BYTES) {
      throw new IOException("the names in the manifest have more than 64 MiB");
    }
  }

  private void add(SegmentNames.Name name) {
    list.writeStartObject();
    list.writeStringProperty(SegmentNames.NAME, "/" + name.container() + "/" + name.object());
    if (name.isLarge()) {
      list.writeBooleanProperty(SegmentNames.IS_LARGE, true);
    }
    list.writeEndObject();
  }

  /// The appendix, after the manifest's last bytes.
  public byte[] finish() throws IOException {
    names.end();
    list.writeEndArray().close();
    bytes.writeBytes(ByteBuffer.allocate(FOOTER_BYTES).putInt(bytes.size()).putInt(MAGIC).array());
    return bytes.toByteArray();
  }

  /// The list at the end of a stored body.
  ///
  /// @throws IOException if it does not end with an appendix
  public static byte[] listIn(byte[] stored) throws IOException {
    int end = Math.max(0, stored.length - FOOTER_BYTES);
    int length = listLength(Arrays.copyOfRange(stored, end, stored.length));
    if (length > end) {
      throw new IOException("the names of the segments are longer than the manifest");
    }
    return Arrays.copyOfRange(stored, end - length, end);
  }

  /// The length of the list before a footer.
  ///
  /// @throws IOException if the bytes are not a footer that this release knows
  public static int listLength(byte[] footer) throws IOException {
    ByteBuffer fields = ByteBuffer.wrap(footer);
    if (footer.length != FOOTER_BYTES || fields.getInt(4) != MAGIC || fields.getInt(0) <= 0) {
      throw new IOException("the encrypted manifest does not end with the names of its segments");
    }
    return fields.getInt(0);
  }
}
