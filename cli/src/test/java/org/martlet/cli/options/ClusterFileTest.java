package org.martlet.cli.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.control.machine.Home;
import picocli.CommandLine;

class ClusterFileTest {
  private final StringWriter said = new StringWriter();

  @TempDir Path work;

  private Path choose(Optional<Home> home) {
    return ClusterFile.likeliest(
        work.resolve("up.toml"), home, work.resolve("cluster.toml"), new PrintWriter(said));
  }

  /// Then the variables of a log-in, which may be those of another cluster, do not count.
  @Test
  void bothOptionsNameACluster() {
    assertThat(CommandLine.populateCommand(new ClusterFile()).isNamed()).isFalse();
    assertThat(CommandLine.populateCommand(new ClusterFile(), "--cluster=f").isNamed()).isTrue();
    assertThat(CommandLine.populateCommand(new ClusterFile(), "--home=d").isNamed()).isTrue();
  }

  @Test
  void withoutAClusterItSaysHowToMakeOne() {
    assertThatThrownBy(() -> choose(Optional.empty())).hasMessageContaining("martlet serve DIR");
  }

  @Test
  void ofSeveralClustersItNamesTheChosenOneAndTheOthers() throws IOException {
    Path installed = Files.createFile(work.resolve("cluster.toml"));
    Home home = new Home(work.resolve("home"));
    assertThat(choose(Optional.empty())).isEqualTo(installed);
    assertThat(choose(Optional.of(home))).isEqualTo(home.clusterFile());
    assertThat(said.toString()).as("a file without rings is only a sample").isEmpty();

    Files.createFile(Files.createDirectory(work.resolve("rings")).resolve("object.ring.gz"));
    Path embedded = Files.createFile(work.resolve("up.toml"));
    assertThat(choose(Optional.empty())).isEqualTo(embedded);
    assertThat(said.toString())
        .contains("using the cluster of " + embedded, "--cluster " + installed);
  }
}
