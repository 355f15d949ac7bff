package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/// The tarball and the Debian package of `packaging/pack`, outside the checkout.
@Tag("packages")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PackagesIT {
  private static final Path HOME = MartletProcess.home();

  /// The limit is 100 MB. The JVM's cache, which `--quick` leaves out, takes about 22, and
  /// the better compression of a real package saves about 6.
  private static final long LARGEST = 80_000_000;

  private Path tarball;
  private Path debian;

  @TempDir Path machine;

  @BeforeAll
  void pack(@TempDir Path made) {
    assumeTrue(Ext4Image.isInstalled("dpkg-deb"), "dpkg-deb is not installed");
    tarball = made.resolve("martlet.tar.gz");
    debian = made.resolve("martlet.deb");
    run(HOME.resolve("packaging/pack"), "--quick", "--tar", tarball, "--deb", debian);
  }

  @Test
  void theFilesThatBothContainAreSmall() throws IOException {
    assertThat(Files.size(tarball)).isLessThan(LARGEST);
  }

  @Test
  void noticesAndBillOfMaterialsCoverEveryJar() throws IOException {
    Path check = HOME.resolve("packaging/check-notices");
    Path unpacked = Files.createDirectory(machine.resolve("tarball"));
    run("tar", "-xzf", tarball, "-C", unpacked, "--strip-components=1");
    run(check, unpacked.resolve("lib"), unpacked);

    run("dpkg-deb", "--extract", debian, machine);
    Path documents = machine.resolve("usr/share/doc/martlet");
    run(check, machine.resolve("usr/share/martlet/lib"), documents);
    assertThat(Files.readString(documents.resolve("copyright")))
        .contains("Eclipse Public License", "Irmen de Jong", "Zstandard", "The Netty Project")
        .contains("SIL OPEN FONT LICENSE", "Legion of the Bouncy Castle", "Apache License")
        .contains("2015-present Jason Miller");
    assertThat(Files.readString(documents.resolve("martlet.cdx.json")))
        .contains("openjdk@25", "pkg:npm/preact@");

    Files.createFile(unpacked.resolve("lib/stray-1.0.jar"));
    assertThat(
            MartletProcess.run(List.of(check + "", unpacked + "/lib", unpacked + ""), null)
                .output())
        .contains("notices lack stray-1.0.jar", "materials lacks stray-1.0.jar");
  }

  @Test
  void theLinksBetweenThePagesOfThePackageLeadSomewhere() throws IOException {
    run("dpkg-deb", "--extract", debian, machine);
    Path documents = machine.resolve("usr/share/doc/martlet");
    assertThat(Files.readString(documents.resolve("README.md"))).contains("](ARCHITECTURE.md)");
    assertThat(Files.readString(documents.resolve("ARCHITECTURE.md"))).doesNotContain("](docs/");
    assertThat(Files.readString(documents.resolve("run/upgrade.md"))).contains("](../CHANGELOG.md");
  }

  /// A distribution's JDK needs a newer glibc than Temurin does. A library stands in for one here.
  @Test
  void thePackageDependsOnTheNewestGlibcThatItsLibrariesNeed() throws IOException {
    String parts = "pom.xml martlet packaging launcher/target/dist etc docs LICENSE *.md";
    run("sh", "-c", "cd \"$0\" && cp -R --parents " + parts + " \"$1\"", HOME, machine);
    for (String processor : List.of("linux64", "aarch64")) {
      Files.writeString(
          machine.resolve("launcher/target/dist/native/libnew-" + processor + ".so"),
          "\0GLIBC_2.9\0GLIBC_2.100\0GLIBC_PRIVATE\0GLIBCXX_3.4\0");
    }
    Path made = machine.resolve("martlet.deb");

    run("env", "MARTLET_BUILD=never", machine.resolve("packaging/pack"), "--quick", "--deb", made);

    assertThat(run("dpkg-deb", "--field", made, "Depends")).contains("libc6 (>= 2.100)");
  }

  @Test
  void theTarballOfAReleaseStartsFromItsCache() throws IOException {
    Path whole = machine.resolve("martlet.tar.gz");
    run(HOME.resolve("packaging/pack"), "--tar", whole);
    assertThat(Files.size(whole)).isLessThan(100_000_000);
    run("tar", "-xzf", whole, "-C", machine, "--strip-components=1");
    assertThat(machine.resolve("martlet.aot")).exists();

    List<String> up =
        List.of(machine + "/martlet", "up", "--data", machine + "/data", "--port", "0");
    // In this mode, the JVM ends if it cannot use the cache.
    try (MartletProcess server =
        MartletProcess.start(
            Map.of("MARTLET_JAVA_HOME", "", "MARTLET_JVM_OPTS", "-XX:AOTMode=on"), up)) {
      assertServes(server);
    }
  }

  /// `mc admin` needs it, and the packages have only a part of its library.
  @Test
  void blake2bIsThere() throws Exception {
    run(
        "tar",
        "-xzf",
        tarball,
        "-C",
        machine,
        "--strip-components=2",
        "--wildcards",
        "*/lib/bcprov-*");
    try (Stream<Path> jars = Files.list(machine);
        var alone =
            new URLClassLoader(
                new URL[] {jars.findAny().orElseThrow().toUri().toURL()},
                ClassLoader.getPlatformClassLoader())) {
      Class<?> digest = alone.loadClass("org.bouncycastle.crypto.digests.Blake2bDigest");
      byte[] ofNothing = new byte[64];
      digest
          .getMethod("doFinal", byte[].class, int.class)
          .invoke(digest.getConstructor(int.class).newInstance(512), ofNothing, 0);
      assertThat(HexFormat.of().formatHex(ofNothing)).startsWith("786a02f742015903");
    }
  }

  @Test
  void theTarballServesWhereItIsUnpackedAndInstallsItself() throws IOException {
    Path unpacked = Files.createDirectory(machine.resolve("with a space"));
    run("tar", "-xzf", tarball, "-C", unpacked, "--strip-components=1");
    List<String> up =
        withoutJava(unpacked.resolve("martlet"), "up", "--data", machine + "/data", "--port", "0");
    try (MartletProcess server = MartletProcess.start(Map.of(), up)) {
      server.await(Pattern.compile("java.home = " + Pattern.quote(unpacked + "/runtime")));
      assertServes(server);
    }
    assertThat(Files.readString(unpacked.resolve("runtime/release"))).contains(modulesInUse());

    run(unpacked.resolve("etc/install"), "--destdir", machine);
    assertRunsItsOwnJava();
  }

  @Test
  void anUpgradeFromAPackageWithConffilesAsksNothingAndKeepsTheOperatorsFiles() throws IOException {
    assumeRoot();
    Path edited = machine.resolve("etc/martlet/proxy-server.toml");
    Path untouched = machine.resolve("etc/martlet/object-server.toml");
    Path deleted = machine.resolve("etc/martlet/replicator.toml");
    dpkg("--install", packageWithConffiles(edited, untouched, deleted));
    Files.writeString(edited, "# mine\n");
    Files.delete(deleted);

    dpkg("--install", debian);
    assertThat(edited).hasContent("# mine\n");
    assertThat(untouched).hasContent("# old\n");
    try (Stream<Path> files = Files.list(edited.getParent())) {
      assertThat(files.filter(Files::isRegularFile)).containsExactlyInAnyOrder(edited, untouched);
    }
    assertRunsItsOwnJava();
  }

  @Test
  void aFirstInstallationCopiesTheSamplesAndAPurgeLeavesTheSecret() throws IOException {
    assumeRoot();
    Path sample = machine.resolve("etc/martlet/proxy-server.toml");
    dpkg("--install", debian);
    assertThat(dpkg("--status", "martlet")).doesNotContain("Conffiles");
    assertThat(sample).hasSameTextualContentAs(HOME.resolve("etc/proxy-server.toml"));
    assertThat(machine.resolve("etc/default/martlet")).isRegularFile();
    assertThat(Files.readString(machine.resolve("etc/passwd"))).contains("martlet:x:");
    assertThat(machine.resolve("usr/share/man/man1/martlet-status.1.gz")).isNotEmptyFile();
    assertThat(machine.resolve("usr/share/bash-completion/completions/martlet")).isNotEmptyFile();

    Path secret = Files.writeString(sample.resolveSibling("cluster.toml"), "# mine\n");
    dpkg("--purge", "martlet");
    assertThat(secret).exists();
    assertThat(sample).doesNotExist();
    assertThat(machine.resolve("usr/share/martlet")).doesNotExist();
  }

  private static void assumeRoot() {
    assumeTrue("root".equals(System.getProperty("user.name")), "making a user needs root");
    assumeTrue(Ext4Image.isInstalled("systemd-sysusers"), "systemd-sysusers is not installed");
  }

  private void assertRunsItsOwnJava() throws IOException {
    assertThat(run(withoutJava(machine.resolve("usr/bin/martlet"), "--version").toArray()))
        .contains("java.home = " + machine.resolve("usr/share/martlet/runtime"), "\nmartlet ");
  }

  /// The modules of Java that Martlet's own classes refer to.
  private static List<String> modulesInUse() throws IOException {
    List<String> arguments = new ArrayList<>(List.of("--ignore-missing-deps", "--list-deps"));
    try (Stream<Path> jars = Files.list(HOME.resolve("launcher/target/dist/lib"))) {
      jars.filter(jar -> jar.getFileName().toString().startsWith("martlet"))
          .forEach(jar -> arguments.add(jar.toString()));
    }
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said, true);
    ToolProvider jdeps = ToolProvider.findFirst("jdeps").orElseThrow();
    assertThat(jdeps.run(out, out, arguments.toArray(String[]::new))).as("%s", said).isZero();
    return said.toString().lines().map(line -> line.strip().split("/")[0]).toList();
  }

  /// Packages of earlier releases had the samples as conffiles.
  private Path packageWithConffiles(Path... files) throws IOException {
    Path root = debian.resolveSibling("earlier");
    Path control = Files.createDirectories(root.resolve("DEBIAN"));
    Files.writeString(
        control.resolve("control"),
        """
        Package: martlet
        Version: 0.0.1
        Architecture: all
        Maintainer: Martlet <martlet@localhost>
        Description: an earlier release
        """);
    List<String> names = new ArrayList<>();
    for (Path file : files) {
      Path name = machine.relativize(file);
      Files.createDirectories(root.resolve(name).getParent());
      Files.writeString(root.resolve(name), "# old\n");
      names.add("/" + name);
    }
    Files.write(control.resolve("conffiles"), names);
    run("chmod", "755", control);
    run("dpkg-deb", "--build", root);
    return debian.resolveSibling("earlier.deb");
  }

  /// Without input: a question makes it fail.
  private String dpkg(String action, Object subject) throws IOException {
    Files.createDirectories(machine.resolve("var/lib/dpkg"));
    return run(
        "dpkg",
        "--root=" + machine,
        "--log=" + machine.resolve("dpkg.log"),
        "--force-script-chrootless,depends,unsafe-io",
        action,
        subject);
  }

  /// The command with a `PATH` of only the programs that the script needs. Java prints its
  /// settings.
  private List<String> withoutJava(Path martlet, String... arguments) throws IOException {
    Path path = Files.createTempDirectory(machine, "path");
    String programs = "bash dirname find nproc numfmt awk readlink sed tail tr wc";
    run("sh", "-c", "for p in " + programs + "; do ln -s $(command -v $p) \"$0\"; done", path);
    List<String> command = new ArrayList<>(List.of("env", "--unset=JAVA_HOME", "PATH=" + path));
    command.add("MARTLET_JAVA_HOME=");
    command.add("MARTLET_JVM_OPTS=-XshowSettings:properties " + MartletProcess.QUICK_START);
    command.add(martlet.toString());
    command.addAll(List.of(arguments));
    return command;
  }

  private static String run(Object... words) {
    List<String> command = Stream.of(words).map(Object::toString).toList();
    MartletProcess.Finished finished = MartletProcess.run(command, null);
    assertThat(finished.exitCode()).as(command + "\n" + finished.output()).isZero();
    return finished.output();
  }

  private static void assertServes(MartletProcess server) {
    String url = server.await(Pattern.compile("ready: (http://127.0.0.1:\\d+)")).group(1);
    try (S3Client s3 = new Tenant(url, "test").s3()) {
      s3.createBucket(request -> request.bucket("photos"));
      s3.putObject(request -> request.bucket("photos").key("cat"), RequestBody.fromString("a"));
      assertThat(s3.getObjectAsBytes(request -> request.bucket("photos").key("cat")).asUtf8String())
          .isEqualTo("a");
      assertThat(s3.listObjectsV2(request -> request.bucket("photos")).contents()).hasSize(1);
    }
  }
}
