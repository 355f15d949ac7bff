package org.martlet.manual;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The files of the repository.
final class Checkout {
  /// Maven runs tests in their module's folder.
  static final Path HOME = Path.of("..").toAbsolutePath().normalize();

  private static final Set<String> NOT_SOURCES =
      Set.of(".git", "target", "martlet-data", "node_modules");

  private Checkout() {}

  /// The manual's pages, in Markdown.
  static List<Path> pages() throws IOException {
    return files("(README|ARCHITECTURE|CONTRIBUTING|CHANGELOG|SECURITY|bench/README|docs/.*)\\.md");
  }

  /// @param pattern for the whole path from [#HOME]
  static List<Path> files(String pattern) throws IOException {
    List<Path> found = new ArrayList<>();
    Files.walkFileTree(
        HOME,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return !folder.equals(HOME) && NOT_SOURCES.contains(folder.getFileName().toString())
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (HOME.relativize(file).toString().matches(pattern)) {
              found.add(file);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return found.stream().sorted().toList();
  }
}
