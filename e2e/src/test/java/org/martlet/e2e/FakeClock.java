package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Starts servers with a clock that is ahead of the machine's, or behind it. It needs Debian's
/// package `faketime`.
public final class FakeClock {
  private static final Path LIBRARY =
      Path.of("/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1");

  private FakeClock() {}

  public static boolean isPossible() {
    return Files.exists(LIBRARY);
  }

  /// Removes the disks' notes of the time, so that the next start believes its clock at once.
  public static void forgetLastRun(Path data) throws IOException {
    try (Stream<Path> files = Files.walk(data)) {
      List<Path> notes = files.filter(file -> file.toString().endsWith(".clock")).toList();
      assertThat(notes).as("the notes of the time below %s", data).isNotEmpty();
      for (Path note : notes) {
        Files.delete(note);
      }
    }
  }

  /// Variables for the start of a server.
  ///
  /// @param offset e.g. `+3d` or `-90s`
  public static Map<String, String> environment(String offset) {
    return Map.of(
        "LD_PRELOAD",
        LIBRARY.toString(),
        "FAKETIME",
        offset,
        "FAKETIME_DONT_FAKE_MONOTONIC",
        "1",
        // Otherwise each timed wait of the JVM ends at once, and the server spins.
        "FAKETIME_FORCE_MONOTONIC_FIX",
        "0",
        "NO_FAKE_STAT",
        "1");
  }
}
