package org.martlet.common.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A path to a directory that can be pointed at another one while this process uses it. It is a
/// descriptor's entry in `/proc`, so it lies on no disk, and ends with the process.
///
/// - Threads: any platform thread.
public final class DirectoryLink {
  private static final String DESCRIPTORS = "/proc/self/fd/";
  private static final Pattern LINK = Pattern.compile(DESCRIPTORS + "\\d+(?=/)");

  private final int descriptor;

  private DirectoryLink(int descriptor) {
    this.descriptor = descriptor;
  }

  /// Makes a link; empty on a system without such entries.
  public static Optional<DirectoryLink> to(Path directory) {
    DirectoryLink link = new DirectoryLink(CLibrary.openForRead(directory));
    if (Files.isDirectory(link.path())) {
      return Optional.of(link);
    }
    CLibrary.close(link.descriptor);
    return Optional.empty();
  }

  public Path path() {
    return Path.of(DESCRIPTORS + descriptor);
  }

  /// Points the link at another directory in one step, and lets go of the earlier one.
  public void pointAt(Path directory) throws IOException {
    int next = CLibrary.openForRead(directory);
    int result = CLibrary.duplicate(next, descriptor);
    CLibrary.close(next);
    if (result < 0) {
      throw new IOException("cannot open " + directory);
    }
  }

  /// Replaces the links in a message with the directories that an operator knows.
  public static String resolvedIn(String message) {
    return message.contains(DESCRIPTORS)
        ? LINK.matcher(message).replaceAll(link -> Matcher.quoteReplacement(target(link.group())))
        : message;
  }

  private static String target(String link) {
    try {
      Path path = Path.of(link);
      return Files.isDirectory(path) ? Files.readSymbolicLink(path).toString() : link;
    } catch (IOException closed) {
      return link;
    }
  }
}
