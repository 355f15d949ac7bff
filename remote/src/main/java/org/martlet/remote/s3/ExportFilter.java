package org.martlet.remote.s3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.martlet.common.config.Secret;
import org.martlet.common.json.Json;
import tools.jackson.core.JacksonException;

/// Keeps a remote's own secret out of MinIO's archives, which have those of all users and of the
/// targets of replication.
final class ExportFilter {
  private static final int MAX_BYTES = 32 << 20;
  private static final int MAX_ENTRIES = 0xfffe;
  private static final Pattern SECRET =
      Pattern.compile("\"secretKey\"\\s*:\\s*(\"(?:[^\"\\\\]|\\\\.)*+\")");

  private ExportFilter() {}

  /// The archive with an empty text for that secret.
  ///
  /// @throws IllegalArgumentException if it is damaged or too large
  static byte[] without(Secret secret, byte[] archive) {
    ByteArrayOutputStream filtered = new ByteArrayOutputStream();
    try (var in = new ZipInputStream(new ByteArrayInputStream(archive));
        var out = new ZipOutputStream(filtered)) {
      int room = MAX_BYTES;
      int entries = 0;
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        byte[] content = in.readNBytes(room + 1);
        room -= content.length;
        if (room < 0 || ++entries > MAX_ENTRIES) {
          throw new IllegalArgumentException("the archive has more than 32 MiB or 65,534 files");
        }
        out.putNextEntry(new ZipEntry(entry.getName()));
        if (!entry.getName().endsWith("bucket-targets.json")) {
          out.write(blanked(secret, content));
        }
      }
    } catch (IOException | JacksonException e) {
      throw new IllegalArgumentException("the archive is damaged", e);
    }
    return filtered.toByteArray();
  }

  private static byte[] blanked(Secret secret, byte[] file) {
    return SECRET
        .matcher(new String(file, ISO_8859_1))
        .replaceAll(
            field ->
                Json.MAPPER
                        .readTree(field.group(1).getBytes(ISO_8859_1))
                        .asString()
                        .equals(secret.reveal())
                    ? "\"secretKey\":\"\""
                    : Matcher.quoteReplacement(field.group()))
        .getBytes(ISO_8859_1);
  }
}
