package org.martlet.e2e;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A control group with a limit of memory that the kernel enforces. Close it after its processes.
record ControlGroup(Path directory, boolean isVersion1) implements AutoCloseable {
  /// In version 1 it lies within this process's group. In version 2 it lies beside it, since a
  /// group with processes cannot have limited ones within it.
  static ControlGroup limitedTo(long bytes) {
    try {
      List<String> groups = Files.readAllLines(Path.of("/proc/self/cgroup"));
      Optional<String> first = own(groups, ":memory:");
      Path above =
          first.isPresent()
              ? Path.of("/sys/fs/cgroup/memory" + first.get())
              : Path.of("/sys/fs/cgroup" + own(groups, "0::").orElse("").replaceAll("[^/]*$", ""));
      ControlGroup group =
          new ControlGroup(
              Files.createDirectory(above.resolve("martlet-" + ProcessHandle.current().pid())),
              first.isPresent());
      group.limit(bytes);
      return group;
    } catch (IOException e) {
      return abort("no control group can be made here: " + e);
    }
  }

  private static Optional<String> own(List<String> groups, String mark) {
    return groups.stream()
        .filter(line -> line.contains(mark))
        .map(line -> line.split(":", 3)[2])
        .findFirst();
  }

  private void limit(long bytes) throws IOException {
    try {
      Files.writeString(
          directory.resolve(isVersion1 ? "memory.limit_in_bytes" : "memory.max"), "" + bytes);
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /// A command that runs in the group.
  List<String> around(List<String> command) {
    List<String> all = new ArrayList<>(List.of("sh", "-c", "echo $$ >\"$0\" && exec \"$@\""));
    all.add(directory.resolve("cgroup.procs").toString());
    all.addAll(command);
    return all;
  }

  @Override
  public void close() throws IOException {
    Files.delete(directory);
  }
}
