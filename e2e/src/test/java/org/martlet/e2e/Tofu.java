package org.martlet.e2e;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// OpenTofu with Amazon's provider. That comes from the disk, so nothing is downloaded.
public final class Tofu {
  private static final Path HOME =
      Path.of(System.getProperty("user.home"), ".cache/martlet-clients/tofu");

  public static final String PROGRAM = HOME.resolve("bin/tofu").toString();

  private Tofu() {}

  /// Prepares a directory for `init -plugin-dir=plugins`.
  ///
  /// @param resource becomes its `main.tf`
  public static void prepare(Path work, String resource) throws IOException {
    Path plugins = HOME.resolve("plugins");
    assumeTrue(Files.exists(plugins), "OpenTofu's provider is not there (.ci/run installs it)");
    try (Stream<Path> files = Files.walk(plugins);
        InputStream main = Tofu.class.getResourceAsStream(resource)) {
      Path platform = files.filter(Files::isRegularFile).findFirst().orElseThrow().getParent();
      Path link =
          work.resolve("plugins/localhost").resolve(plugins.relativize(platform).subpath(1, 5));
      Files.createDirectories(link.getParent());
      Files.createSymbolicLink(link, platform);
      Files.copy(main, work.resolve("main.tf"));
    }
  }
}
