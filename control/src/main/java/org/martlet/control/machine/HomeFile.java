package org.martlet.control.machine;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.UUID;
import org.martlet.common.ring.AtomicFile;
import org.martlet.control.layout.LayoutFormat;

/// One file of a home, or of a copy. No link is followed to it, because root may run this in a
/// directory that belongs to the user of the service.
///
/// @param name its path relative to the home
record HomeFile(Home home, String name) {
  /// The bytes of a file, with their checksum and time.
  @SuppressWarnings("ArrayRecordComponent") // it is never compared
  record Content(byte[] bytes, HomeChecksums.Entry entry) {}

  Path path() {
    return home.root().resolve(name);
  }

  /// False after a read error, too: only the file system's word counts.
  boolean isMissing() {
    return Files.notExists(path(), LinkOption.NOFOLLOW_LINKS);
  }

  /// Empty if the file is missing, unreadable, or no regular file.
  Optional<Content> read() {
    try {
      BasicFileAttributes before = attributes().readAttributes();
      if (!before.isRegularFile() || before.size() > LayoutFormat.MAX_BYTES) {
        return Optional.empty();
      }
      try (InputStream in = Files.newInputStream(path(), LinkOption.NOFOLLOW_LINKS)) {
        byte[] bytes = in.readNBytes(LayoutFormat.MAX_BYTES);
        FileTime time = attributes().readAttributes().lastModifiedTime();
        // New bytes with the old time would look like damage.
        return time.equals(before.lastModifiedTime())
            ? Optional.of(new Content(bytes, HomeChecksums.Entry.of(bytes, time)))
            : read();
      }
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /// Whether the operator has put a link here, or a file that this user may not read.
  boolean isForeign() {
    return Files.isRegularFile(path())
        && (Files.isSymbolicLink(path()) || !Files.isReadable(path()));
  }

  /// Writes the file durably. What was there and cannot be read goes to `replaced/`.
  void replace(byte[] bytes) throws IOException {
    makeDirectory(path().resolveSibling(""));
    if (!isMissing() && read().isEmpty()) {
      HomeFile aside = aside(home, UUID.randomUUID().toString());
      aside.makeDirectory(aside.path().resolveSibling(""));
      Files.move(path(), aside.path());
    }
    AtomicFile.writeSecret(path(), out -> out.write(bytes));
    home.own(path());
  }

  /// Leaves a note if Martlet is about to write bytes that would look like damage.
  void announce(byte[] bytes) throws IOException {
    if (new HomeFile(home.spare(), name)
        .read()
        .flatMap(accepted -> HomeFileChange.of(name, accepted.bytes(), bytes).mended(() -> true))
        .isPresent()) {
      announcement().replace(HomeChecksums.checksum(bytes).getBytes(US_ASCII));
    }
  }

  boolean isAnnounced(Content content) {
    return announcement()
        .read()
        .filter(note -> new String(note.bytes(), US_ASCII).equals(content.entry().sha256()))
        .isPresent();
  }

  private HomeFile announcement() {
    return new HomeFile(home, Home.WRITTEN + "/" + path().getFileName());
  }

  void setTime(FileTime time) throws IOException {
    attributes().setTimes(time, null, null);
  }

  /// Keeps a content of this file in `replaced/` of a home, where Martlet deletes nothing.
  Path keep(Content content, Home in) throws IOException {
    HomeFile aside = aside(in, content.entry().sha256());
    aside.replace(content.bytes());
    return aside.path();
  }

  private HomeFile aside(Home in, String id) {
    return new HomeFile(in, "%s/%s.%.12s".formatted(Home.REPLACED, path().getFileName(), id));
  }

  /// The home itself is never made: its disk may have left a bare mount point.
  private void makeDirectory(Path directory) throws IOException {
    if (!directory.equals(home.root()) && !Files.isDirectory(directory)) {
      makeDirectory(directory.resolveSibling(""));
      home.own(Files.createDirectory(directory));
    }
  }

  private BasicFileAttributeView attributes() {
    return Files.getFileAttributeView(
        path(), BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
  }
}
