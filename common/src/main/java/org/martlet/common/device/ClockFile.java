package org.martlet.common.device;

import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.martlet.common.disk.Disk;
import org.martlet.common.runtime.WitnessedClock.Note;

/// The file `<service>.clock` of a device: what its server's clock must know at the next start.
///
/// - Shape: `docs/internals/disk-format.md`.
/// - Threads: one at a time; blocks on the device.
public final class ClockFile {
  private final LineFile file;

  /// @param root the device's directory
  public ClockFile(Disk disk, Path root, String service) {
    this.file = new LineFile(disk, root, service + ".clock");
  }

  /// Empty if it is missing or damaged.
  public Optional<Note> read() {
    try {
      return file.read()
          .map(line -> line.split(" "))
          .filter(words -> words.length == 3)
          .map(
              words ->
                  new Note(
                      Instant.parse(words[0]), Duration.parse(words[1]), Duration.parse(words[2])));
    } catch (IOException | DateTimeException e) {
      return Optional.empty();
    }
  }

  public void write(Note note) throws IOException {
    file.write(note.reckoned() + " " + note.leap() + " " + note.lasted());
  }
}
