package org.martlet.e2e;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the script `martlet` passes to Java, which here only prints its arguments.
class StartScriptIT {
  @TempDir Path installation;

  @BeforeEach
  void install() throws IOException {
    Files.copy(
        MartletProcess.home().resolve("martlet"), installation.resolve("martlet"), COPY_ATTRIBUTES);
    Path script = installation.resolve("martlet");
    Files.writeString(
        script,
        Files.readString(script).replaceAll("(?<=[ <])(/proc/|/sys/fs/)", installation + "$1"));
    system("proc/meminfo", "MemTotal:       %d kB\nMemFree: 5 kB".formatted(64 << 20));
    Files.createDirectory(installation.resolve("lib"));
    java("runtime");
  }

  @ParameterizedTest
  @CsvSource({
    "'', 384",
    "512m, 512",
    "1G, 1024",
    "524288k, 512",
    "536870912, 512",
    "512Mi, 512",
    "512 MiB, 512",
    "1.5GiB, 1536",
    "1GB, 953",
    "'0512m\r', 512"
  })
  void theHeapTakesTheUnitsOfJavaKubernetesAndTheFiles(String given, int mebibytes) {
    assertThat(start("MARTLET_HEAP=" + given).output()).contains(" -Xmx" + mebibytes + "m ");
  }

  @ParameterizedTest
  @CsvSource({
    "512, 'bytes, but the heap needs at least 64 MiB'",
    "32m, at least 64 MiB",
    "-Xmx1g, not a size",
    "'1,5g', not a size",
    "50%, not a size",
    "999999999999999T, too large"
  })
  void anotherHeapIsRefusedByName(String given, String reason) {
    MartletProcess.Finished refused = start("MARTLET_HEAP=" + given);
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.output())
        .startsWith("martlet: MARTLET_HEAP is \"" + given + "\"")
        .contains(reason)
        .hasLineCount(1);
  }

  /// @param flags heap, direct memory, and what the launcher gets
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          65536 | serve                | 4096 4096 machine,65536,32768,0
          65536 | cluster join --serve | 4096 4096 machine,65536,32768,0
          65536 | node                 | 4096 2048 machine,65536,16384,0
          65536 | up                   | 384 256 machine,65536,1024,0
          65536 | cluster apply        | 384 256 machine,65536,1024,0
          8192  | serve                | 1536 512 machine,8192,4096,0
          8192  | proxy-server         | 768 256 machine,8192,2048,0
          2048  | node                 | 384 256 machine,2048,1024,0
          512   | status               | 192 85 machine,512,512,0
          """)
  void serversTakeAPartOfTheMachineAndCommandsLittle(long mebibytes, String command, String flags)
      throws IOException {
    system("proc/meminfo", "MemTotal: %d kB".formatted(mebibytes << 10));
    assertThat(memory(command)).isEqualTo(flags);
  }

  /// @param file below the mount point; the groups `a` and `a/b` exist, and have no other limits
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0::/a/b               | a/b/memory.max                   | 2048  | 768 256 cgroup,2048,2048,0
          0::/a/b               | a/b/memory.high                  | 512   | 192 85 cgroup,512,512,0
          0::/a/b               | a/memory.max                     | 8192  | 1536 512 parent,8192,4096,0
          0::/a/b               | a/memory.max                     | 512   | 192 85 parent,512,512,0
          0::/a/b               | a/b/memory.max                   | 99999 | 4096 4096 machine,65536,32768,0
          0::/                  | memory.max                       | 2048  | 768 256 cgroup,2048,2048,0
          4:memory:/a/b         | memory/a/b/memory.limit_in_bytes | 2048  | 768 256 cgroup,2048,2048,0
          4:cpu,memory:/a/b     | memory/a/memory.limit_in_bytes   | 512   | 192 85 parent,512,512,0
          4:memory:/docker/x:y  | memory/memory.limit_in_bytes     | 2048  | 768 256 cgroup,2048,2048,0
          4:memory:/docker/x    | memory/memory.stat               | 512   | 192 85 parent,512,512,0
          """)
  void serversFollowTheLowestLimitOfTheirControlGroups(
      String group, String file, long mebibytes, String flags) throws IOException {
    system("proc/self/cgroup", "9:name=systemd:/\n" + group);
    for (String above : List.of("a", "a/b")) {
      system("sys/fs/cgroup/" + above + "/memory.max", "max");
      system("sys/fs/cgroup/memory/" + above + "/memory.limit_in_bytes", "9223372036854771712");
    }
    String name = file.endsWith("stat") ? "cache 7000000\nhierarchical_memory_limit " : "";
    system("sys/fs/cgroup/" + file, name + (mebibytes << 20));

    assertThat(memory("serve")).isEqualTo(flags);
  }

  @Test
  void withoutProcTheMemoryIsAskedForAsOnMacOs() throws IOException {
    Files.delete(installation.resolve("proc/meminfo"));
    String path = "PATH=" + installation.resolve("bin") + ":" + System.getenv("PATH");
    Path sysctl = system("bin/sysctl", "#!/bin/sh\n[ \"$2\" = hw.memsize ] && echo " + (8L << 30));
    Files.setPosixFilePermissions(sysctl, PosixFilePermissions.fromString("rwx------"));
    assertThat(memory("serve", path)).isEqualTo("1536 512 machine,8192,4096,0");

    system("bin/sysctl", "#!/bin/sh\nexit 1");
    assertThat(memory("serve", path)).isEqualTo("384 256 unknown,2048,1024,0");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          serve  | MARTLET_JVM_OPTS=-XX:ActiveProcessorCount=128 | 768 597 cgroup,2048,2048,0
          serve  | MARTLET_HEAP=3g                               | 3072 256 cgroup,2048,2048,0
          serve  | MARTLET_CACHE=1GiB                            | 768 256 cgroup,2048,2048,1024
          serve  | MARTLET_MEMORY=1g                             | 384 256 variable,1024,1024,0
          serve  | MARTLET_MEMORY=4g                             | 1536 512 cgroup,2048,4096,0
          status | MARTLET_MEMORY=4g                             | 384 256 cgroup,2048,1024,0
          """)
  void settingsWinButProcessorsDoNot(String command, String variable, String flags)
      throws IOException {
    system("proc/self/cgroup", "0::/");
    system("sys/fs/cgroup/memory.max", "" + (2L << 30));
    assertThat(memory(command, variable)).isEqualTo(flags);
  }

  @ParameterizedTest
  @CsvSource({"MARTLET_MEMORY, 100m, at least 256 MiB", "MARTLET_CACHE, much, not a size"})
  void otherSizesAreRefusedByName(String variable, String given, String reason) {
    MartletProcess.Finished refused = start(variable + "=" + given);
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.output())
        .startsWith("martlet: " + variable)
        .contains(reason)
        .hasLineCount(1);
  }

  private Path system(String file, String content) throws IOException {
    Path path = installation.resolve(file);
    Files.createDirectories(path.getParent());
    return Files.writeString(path, content + "\n");
  }

  private String memory(String command, String... variables) {
    List<String> all = new ArrayList<>(List.of("MARTLET_JVM_OPTS=-XX:ActiveProcessorCount=4"));
    all.addAll(List.of(variables));
    return start(all, command.split(" "))
        .output()
        .replaceAll(
            "(?s).* -Xmx(\\d+)m .*martlet.memory=(\\S+) .*network.memory=(\\d+) .*", "$1 $3 $2");
  }

  @Test
  void thePackagesJavaYieldsOnlyToMartletsOwnVariable() throws IOException {
    Path other = java("other");
    assertThat(start("JAVA_HOME=" + other).output()).startsWith("runtime ");
    assertThat(start("MARTLET_JAVA_HOME=" + other).output()).startsWith("other ");
  }

  @ParameterizedTest
  @CsvSource({
    "serve, true",
    "cluster join --serve a b, true",
    "cluster apply, true",
    "fsck, true",
    "cluster show, false",
    "users list, false",
    "--version, false"
  })
  void onlyServersAndHeavyCommandsCompileForSpeed(String command, boolean compiles) {
    String flags = start(List.of("MARTLET_JVM_OPTS="), command.split(" ")).output();
    assertThat(flags.contains("-XX:TieredStopAtLevel=1")).as(flags).isNotEqualTo(compiles);
  }

  @Test
  void theCacheOfTheJvmHasNoCodeForOneProcessor() {
    assertThat(start().output()).contains(" -XX:-AOTAdapterCaching ");
  }

  @ParameterizedTest
  @CsvSource({
    "25, true",
    "25-ea, true",
    "25.0.3, true",
    "25.0.4.1, true",
    "25.0.5, true",
    "25.0.5.1, false",
    "25.0.6, false",
    "25.0.10, false",
    "26.0.2, true",
    "27.0.1, true",
    "27.0.1.1, false",
    "28, false"
  })
  void aJavaWithTheFlawInBase64RunsWithoutThatCodeAndFailsTheCheck(String version, boolean hasFlaw)
      throws IOException {
    system("runtime/release", "JAVA_RUNTIME_VERSION=\"99\"\nJAVA_VERSION=\"" + version + "\"");

    for (String command : List.of("serve", "status")) {
      String flags = start(List.of(), command).output();
      assertThat(flags).startsWith("runtime ");
      assertThat(flags.contains(" -XX:-UseBASE64Intrinsics ")).as(flags).isEqualTo(hasFlaw);
    }
    MartletProcess.Finished check = start(List.of(), "check-java");
    assertThat(check.exitCode()).as(check.output()).isEqualTo(hasFlaw ? 1 : 0);
  }

  @Test
  void theJavaOfTheImagesPassesTheCheck() throws IOException {
    String version =
        Files.readString(MartletProcess.home().resolve("docker/Dockerfile"))
            .replaceAll("(?s).*FROM eclipse-temurin:([0-9.]+)_[^\n]* AS runtime.*", "$1");
    system("runtime/release", "JAVA_VERSION=\"" + version + "\"");

    assertThat(version).startsWith("25.");
    assertThat(start(List.of(), "check-java").exitCode()).isZero();
  }

  private Path java(String name) throws IOException {
    Path home = installation.resolve(name);
    Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25\"\n");
    Files.writeString(java, "#!/bin/sh\necho " + name + " \"$@\"\n");
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    return home;
  }

  private MartletProcess.Finished start(String... variables) {
    return start(List.of(variables));
  }

  private MartletProcess.Finished start(List<String> variables, String... arguments) {
    List<String> command = new ArrayList<>(List.of("env", "-u", "MARTLET_JAVA_HOME"));
    command.addAll(variables);
    command.add(installation.resolve("martlet").toString());
    command.addAll(List.of(arguments));
    return MartletProcess.run(command, null);
  }
}
