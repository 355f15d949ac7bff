package org.martlet.common.ring;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.martlet.common.model.Md5;

/// Reads and writes Swift's `.ring.gz` files.
///
/// - Shape: gzip of `R1NG`, a big-endian 16-bit version, and for version 1 JSON and rows of 16-bit
///   device ids, for version 2 sections with checksums and an index of them.
///   `docs/internals/ring-file.md` has the details.
/// - Units/range: at most 64 MiB of JSON and 512 MiB of rows after decompression; more is refused
///   before it is in memory.
/// - Errors: every problem with a file is a [RingFileException] that names the file.
/// - Threads: any; blocks on file I/O.
public final class RingFile {
  private RingFile() {}

  /// Reads a ring.
  ///
  /// @throws RingFileException if the file is missing, damaged, too large or of a later version
  public static Ring read(Path file) throws RingFileException {
    return RingFileReader.load(file).ring();
  }

  /// Reads a ring together with the MD5 of its file, in hexadecimal, which operators compare
  /// between nodes.
  ///
  /// @throws RingFileException if the file is missing, damaged, too large or of a later version
  public static Loaded load(Path file) throws RingFileException {
    return RingFileReader.load(file);
  }

  /// The layout of a ring file, with the sections that belong to other programs.
  ///
  /// @throws RingFileException if the file is missing or its layout is damaged
  public static RingFormat format(Path file) throws RingFileException {
    return RingFileReader.format(file);
  }

  /// Replaces a ring file, in version 1 if the ring fits into that.
  ///
  /// @throws IOException if the file cannot be written
  public static void write(Path file, Ring ring) throws IOException {
    write(file, ring, RingFormat.of(ring));
  }

  /// Replaces a ring file.
  ///
  /// The same ring under the same file name gives the same bytes. Durable on return; after a crash,
  /// there is the old file or the new one.
  ///
  /// @throws IOException if the file cannot be written, or if the ring does not fit into the
  ///     format: ids over 65534 need four bytes
  public static void write(Path file, Ring ring, RingFormat format) throws IOException {
    AtomicFile.write(
        file,
        out -> {
          if (format.version() == 1) {
            RingFileWriter.write(file, ring, out);
          } else {
            SectionedRingWriter.write(file, ring, format, out);
          }
        });
  }

  /// The bytes that [#write(Path, Ring)] would give a file, for a ring that fits into version 1.
  ///
  /// @throws IOException if it does not fit
  public static byte[] content(Path file, Ring ring) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    RingFileWriter.write(file, ring, out);
    return out.toByteArray();
  }

  /// A ring from a file.
  ///
  /// @param md5 of the file's bytes, 32 hexadecimal digits
  public record Loaded(Ring ring, String md5) {
    /// Whether the ring was read from exactly these bytes, and not from a file that has replaced
    /// them since.
    public boolean isOf(byte[] file) {
      return md5.equals(Md5.hex(file));
    }
  }
}
