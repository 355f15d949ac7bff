package org.martlet.proxyserver.swift.bulk;

import com.google.common.io.CountingInputStream;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// The compression of an archive.
enum ArchiveFormat {
  TAR(0),
  TAR_GZ(64 << 10),
  TAR_BZ2(Bzip2InputStream.MAX_MEMORY);

  /// Memory for reading: buffers, a piece of a file, and extended headers.
  private static final int READING = 192 << 10;

  private final int memory;

  /// @param unpacking bytes of memory for unpacking, besides reading
  ArchiveFormat(int unpacking) {
    this.memory = unpacking + READING;
  }

  /// @param name as in `extract-archive=tar.gz`
  static Optional<ArchiveFormat> of(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "tar" -> Optional.of(TAR);
      case "tar.gz" -> Optional.of(TAR_GZ);
      case "tar.bz2" -> Optional.of(TAR_BZ2);
      default -> Optional.empty();
    };
  }

  /// Bytes of memory that reading an archive takes.
  int memory() {
    return memory;
  }

  /// Reads the beginning of the archive, so it may block.
  ///
  /// @param body the request's body
  TarReader open(InputStream body) throws IOException {
    CountingInputStream received = new CountingInputStream(body);
    InputStream buffered = new BufferedInputStream(received, 16 << 10);
    return new TarReader(
        switch (this) {
          case TAR -> buffered;
          case TAR_GZ -> new BufferedInputStream(gzip(buffered), 16 << 10);
          case TAR_BZ2 -> new Bzip2InputStream(buffered);
        },
        received);
  }

  private static InputStream gzip(InputStream packed) throws IOException {
    try {
      return new BoundedGzipStream(new Endless(packed));
    } catch (ZipException | EOFException e) {
      throw new BadArchive("not a gzip file");
    }
  }

  /// The JDK's reader calls itself for each empty member of a file. This one refuses a long row of
  /// them before the stack overflows.
  private static final class BoundedGzipStream extends GZIPInputStream {
    private static final int MAX_EMPTY_MEMBERS = 100;

    private int depth;

    BoundedGzipStream(InputStream packed) throws IOException {
      super(packed, 16 << 10);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (depth > MAX_EMPTY_MEMBERS) {
        throw BadArchive.invalidCompression();
      }
      depth++;
      try {
        return super.read(into, offset, length);
      } finally {
        depth--;
      }
    }
  }

  /// Always reports that more bytes are available. Several gzip streams may follow each other, and
  /// the JDK reads the next one only if `available` says so.
  private static final class Endless extends FilterInputStream {
    Endless(InputStream in) {
      super(in);
    }

    @Override
    public int available() {
      return 1;
    }
  }
}
