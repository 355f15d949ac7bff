package org.martlet.e2e.scale;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.e2e.MartletProcess;

/// What a server and its disks have, at one moment.
///
/// @param fill of the fullest disk, from 0 to 1
/// @param databases the bytes in the tables of indexes and listings. RocksDB's logs grow beside
///     them, up to fixed sizes that are larger than these tables
/// @param heap live bytes
/// @param resident bytes of the process
/// @param written bytes that the process has written to disks since its start
/// @param cpuSeconds since its start
record Wear(
    double fill,
    long files,
    long databases,
    Entries entries,
    long heap,
    long resident,
    long handles,
    long threads,
    long written,
    double cpuSeconds) {

  static Wear of(MartletProcess server, List<Path> disks) throws IOException {
    Path proc = Path.of("/proc", Long.toString(server.pid()));
    String status = Files.readString(proc.resolve("status"));
    Count count = new Count();
    for (Path disk : disks) {
      Files.walkFileTree(disk, count);
    }
    long handles;
    try (Stream<Path> open = Files.list(proc.resolve("fd"))) {
      handles = open.count();
    }
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    String classes =
        MartletProcess.run(List.of(jcmd, Long.toString(server.pid()), "GC.class_histogram"), null)
            .output();
    ProcessHandle.Info info = ProcessHandle.of(server.pid()).orElseThrow().info();
    return new Wear(
        fullest(disks),
        count.files,
        count.databases,
        Entries.of(server, disks),
        number(classes, "Total +\\d+"),
        number(status, "RssAnon:") << 10,
        handles,
        number(status, "Threads:"),
        number(Files.readString(proc.resolve("io")), "write_bytes:"),
        info.totalCpuDuration().orElseThrow().toMillis() / 1e3);
  }

  static double fill(Path disk) {
    return 1 - (double) disk.toFile().getUsableSpace() / disk.toFile().getTotalSpace();
  }

  static double fullest(List<Path> disks) {
    return disks.stream().mapToDouble(Wear::fill).max().orElseThrow();
  }

  private static long number(String text, String label) {
    Matcher line = Pattern.compile("(?m)^" + label + "\\s+(\\d+)").matcher(text);
    if (!line.find()) {
      throw new AssertionError("no " + label + " in " + text);
    }
    return Long.parseLong(line.group(1));
  }

  private static final class Count extends SimpleFileVisitor<Path> {
    long files;
    long databases;

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      files++;
      if (file.toString().endsWith(".sst")) {
        databases += attributes.size();
      }
      return FileVisitResult.CONTINUE;
    }

    /// The server has just removed it.
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) {
      return FileVisitResult.CONTINUE;
    }
  }
}
