package org.martlet.console;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.ProducedBody;
import org.martlet.common.http.Response;

/// Files in one ZIP, which is made while the browser saves it. They are not compressed: most large
/// files are already.
///
/// A file that was deleted in the meantime is left out. If a file cannot be read, the ZIP breaks
/// off, so that nobody takes a part for the whole.
///
/// - Memory: one chunk, and the names so far.
/// - Threads: as [ProducedBody.Source] says; blocks.
final class FolderZip implements ProducedBody.Source {
  private static final int MOST_FILES = 100_000;
  private static final String TOO_MANY =
      "These are more than 100,000 files. Choose fewer, or use a program such as rclone.\n";
  private static final int BUFFER = 1 << 16;

  private final ZipFiles files;
  private final ByteArrayOutputStream made = new ByteArrayOutputStream(2 * BUFFER);
  private final ZipOutputStream zip = new LargeBuffer(made);
  private final Multiset<String> names = HashMultiset.create();
  private @Nullable BlockingBody open;
  private boolean over;

  /// Deflates with fewer calls than the default buffer of 512 bytes needs.
  private static final class LargeBuffer extends ZipOutputStream {
    LargeBuffer(ByteArrayOutputStream out) {
      super(out);
      buf = new byte[BUFFER];
      setLevel(Deflater.NO_COMPRESSION);
    }
  }

  private FolderZip(ZipFiles files) {
    this.files = files;
  }

  /// The answer that a browser saves.
  ///
  /// @param name of the ZIP, percent-encoded, without `.zip`
  /// @param threads for work that blocks
  static Response answer(ZipFiles files, String name, Executor threads) {
    try {
      return begun(files, name, threads);
    } catch (AccessDeniedException e) {
      return Response.text(403, "There is no ZIP: you may not list this folder.\n");
    } catch (IOException e) {
      return Response.text(503, "There is no ZIP: " + e.getMessage() + ". Try again.\n");
    }
  }

  private static Response begun(ZipFiles files, String name, Executor threads) throws IOException {
    ZipFiles counted = files.again();
    for (int count = 0; counted.next() != null; count++) {
      if (count == MOST_FILES) {
        return Response.text(413, TOO_MANY);
      }
    }
    Headers headers =
        Headers.of("Content-Type", "application/zip")
            .add("Content-Disposition", "attachment; filename*=UTF-8''" + name + ".zip");
    return new Response(200, headers, ProducedBody.of(new FolderZip(files), threads));
  }

  @Override
  public byte[] produce() throws IOException {
    while (made.size() == 0 && !over) {
      goOn();
    }
    byte[] piece = made.toByteArray();
    made.reset();
    return piece;
  }

  private void goOn() throws IOException {
    BlockingBody file = open;
    if (file != null) {
      copy(file);
      return;
    }
    String name = files.next();
    if (name == null) {
      zip.finish();
      over = true;
    } else {
      begin(name);
    }
  }

  private void copy(BlockingBody file) throws IOException {
    Chunk chunk = file.read();
    if (chunk.size() == 0) {
      open = null;
      zip.closeEntry();
      return;
    }
    byte[] bytes = new byte[chunk.size()];
    chunk.bytes().get(bytes);
    chunk.release();
    zip.write(bytes);
  }

  private void begin(String name) throws IOException {
    if (name.endsWith("/")) {
      zip.putNextEntry(new ZipEntry(unused(name.substring(0, name.length() - 1)) + "/"));
      zip.closeEntry();
      return;
    }
    Response answer = files.read(name);
    if (answer.status() == 404) {
      answer.body().close();
      return;
    }
    if (answer.status() != 200) {
      answer.body().close();
      String key = answer.headers().get("X-Encryption-Problem");
      throw new IOException(
          PercentCoding.encodePath(name)
              + " cannot be read: status "
              + answer.status()
              + (key == null ? "" : ", " + key));
    }
    ZipEntry entry = new ZipEntry(unused(name));
    HttpDate.parse(answer.headers().getOr("Last-Modified", ""))
        .ifPresent(seconds -> entry.setTime(seconds * 1000));
    open = new BlockingBody(answer.body());
    zip.putNextEntry(entry);
  }

  /// The name in the ZIP. No other file there has it, also where case does not count: the second
  /// one gets a number, and stays in its folder.
  private String unused(String name) {
    String safe = safe(name);
    int begin = safe.lastIndexOf('/') + 1;
    int dot = safe.indexOf('.', begin + 1);
    int end = dot < 0 ? safe.length() : dot;
    String candidate = safe;
    for (int earlier = take(safe); earlier > 0; earlier = take(candidate) == 0 ? 0 : take(safe)) {
      candidate = safe.substring(0, end) + " (" + (earlier + 1) + ")" + safe.substring(end);
    }
    return candidate;
  }

  /// @return how often the name was taken before
  private int take(String name) {
    return names.add(name.toLowerCase(Locale.ROOT), 1);
  }

  /// Without parts such as "..", by which a file would leave the folder when the ZIP is unpacked.
  private static String safe(String name) {
    return Arrays.stream(name.replace('\\', '_').split("/", -1))
        .map(part -> part.isEmpty() || part.equals(".") || part.equals("..") ? "_" + part : part)
        .collect(Collectors.joining("/"));
  }

  @Override
  public void close() {
    BlockingBody file = open;
    if (file != null) {
      file.close();
    }
    try {
      zip.close();
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory failed", e);
    }
  }
}
