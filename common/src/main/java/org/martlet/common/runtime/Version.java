package org.martlet.common.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The version of Martlet.
public final class Version {
  /// The generation of the protocol between the servers, proxies and commands of one cluster. Peers
  /// of different generations refuse each other. Raise it when a release changes a message.
  public static final int GENERATION = 9;

  /// In the launcher's jar. Maven writes the commit into it, and so does `git archive`.
  private static final String COMMIT = "/org/martlet/commit.txt";

  private static final Pattern HASH = Pattern.compile("(?m)^([0-9a-f]{8})[0-9a-f]*$");
  private static final int MAX_BYTES = 1024;

  private Version() {}

  /// That of the jar, or `development` if it has none; with `+COMMIT` if the build knew that.
  public static String text() {
    String version = Version.class.getPackage().getImplementationVersion();
    try (InputStream in = Version.class.getResourceAsStream(COMMIT)) {
      return text(version, in == null ? "" : new String(in.readNBytes(MAX_BYTES), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String text(@Nullable String version, String commitFile) {
    Matcher commit = HASH.matcher(commitFile);
    return (version == null ? "development" : version)
        + (commit.find() ? "+" + commit.group(1) : "");
  }
}
