package org.martlet.cli.minio;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.martlet.cli.user.GivenFile;
import org.martlet.common.config.TextFile;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.Failures;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/// The text files of a ZIP file.
///
/// - Errors: a [UserMistake] that names the place, and quotes no content.
/// - Bound: 32 MiB, packed or not, in 65,534 entries.
///
/// @param source the file in messages
/// @param folders by the name of the folder that they are in, the files by their names
public record Archive(String source, SortedMap<String, SortedMap<String, String>> folders) {
  private static final int MAX_BYTES = 32 << 20;

  /// From one more on, the number is in a record of Zip64.
  private static final int MAX_ENTRIES = 0xfffe;

  private static final int END_SIGNATURE = 0x06054b50;
  private static final int END_BYTES = 22;
  private static final int END_COUNT = 10;
  private static final int MAX_COMMENT = 0xffff;
  private static final ObjectReader JSON =
      Json.MAPPER.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

  /// @param file `-` for standard input
  public static Archive read(String file) {
    String source = GivenFile.name(file);
    try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
      return of(source, in.readNBytes(MAX_BYTES + 1));
    } catch (IOException e) {
      throw new UserMistake(source + ": " + Failures.reason(e), e);
    }
  }

  public static Archive of(String source, byte[] bytes) {
    if (bytes.length > MAX_BYTES) {
      throw tooLarge(source);
    }
    int promised = entries(source, bytes);
    Archive archive = new Archive(source, new TreeMap<>());
    int found = 0;
    int room = MAX_BYTES;
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        byte[] content = zip.readNBytes(room + 1);
        room -= content.length;
        if (room < 0 || ++found > MAX_ENTRIES) {
          throw tooLarge(source);
        }
        archive.add(entry, content);
      }
    } catch (IOException | IllegalArgumentException e) {
      throw new UserMistake(source + " is damaged or has a password: export it again", e);
    }
    // A file that is missing could be the one that denies something.
    if (found != promised) {
      throw new UserMistake(source + " is damaged: export it again");
    }
    return archive;
  }

  /// The number of entries that the end of the file states.
  private static int entries(String source, byte[] bytes) {
    ByteBuffer file = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    int last = bytes.length - END_BYTES;
    for (int at = last; at >= Math.max(0, last - MAX_COMMENT); at--) {
      if (file.getInt(at) == END_SIGNATURE) {
        return Short.toUnsignedInt(file.getShort(at + END_COUNT));
      }
    }
    throw new UserMistake(
        source
            + " is no ZIP file, or it is cut off. Name the files that 'mc admin cluster iam export'"
            + " and 'mc admin cluster bucket export' write, without unpacking them");
  }

  private static UserMistake tooLarge(String source) {
    return new UserMistake(
        "%s has more than %d MiB or %d files, packed or not"
            .formatted(source, MAX_BYTES >> 20, MAX_ENTRIES));
  }

  /// An archive that was packed again may have a folder around all, and hidden files of a desktop.
  private void add(ZipEntry entry, byte[] content) {
    List<String> path = List.of(entry.getName().split("[/\\\\]", -1));
    String name = path.getLast();
    if (name.isEmpty() || name.startsWith(".")) {
      return;
    }
    String folder = path.size() < 2 ? "" : path.get(path.size() - 2);
    String text;
    try {
      text = TextFile.read(new ByteArrayInputStream(content), content.length);
    } catch (IOException e) {
      throw mistake(folder, name, Failures.reason(e));
    }
    if (folders.computeIfAbsent(folder, any -> new TreeMap<>()).put(name, text) != null) {
      throw mistake(folder, name, "the archive has this file twice");
    }
  }

  Map<String, String> files(String folder) {
    return folders.getOrDefault(folder, Collections.emptySortedMap());
  }

  /// The object in a file that the archive has.
  JsonNode json(String folder, String name) {
    try {
      JsonNode value = JSON.readTree(files(folder).getOrDefault(name, ""));
      if (!value.isObject()) {
        throw mistake(folder, name, "expected a JSON object");
      }
      return value;
    } catch (JacksonException e) {
      // Jackson's message would quote the text.
      throw mistake(folder, name, "this is not valid JSON, or a name appears twice");
    }
  }

  UserMistake mistake(String folder, String name, String text) {
    return new UserMistake(Sheet.shown(source + ": " + folder + "/" + name + ": " + text));
  }

  /// Leaves out the secrets.
  @Override
  public String toString() {
    return source;
  }
}
