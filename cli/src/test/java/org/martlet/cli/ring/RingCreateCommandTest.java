package org.martlet.cli.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine;

class RingCreateCommandTest {
  @TempDir Path directory;

  private String create(String arguments) {
    RingCreateCommand command = new RingCreateCommand();
    StringWriter out = new StringWriter();
    new CommandLine(command)
        .setOut(new PrintWriter(out))
        .parseArgs((arguments + " --directory " + directory).split(" "));
    assertThat(command.call()).isZero();
    return out.toString();
  }

  @Test
  void makesWhatIsMissingAndChangesNothingElse() throws Exception {
    create("a b --disk d1 --disk d2");
    Path file = directory.resolve("container.ring.gz");
    Ring ring = RingFile.read(file);
    assertThat(ring.replicaCount()).isEqualTo(3);
    assertThat(ring.devices()).extracting(RingDevice::zone).containsExactly(1, 1, 2, 2);
    assertThat(ring.devices()).extracting(RingDevice::address).containsOnly("a:6201", "b:6201");

    Files.delete(file);
    assertThat(create("c --disk d1"))
        .contains("object.ring.gz: exists", "container.ring.gz: written from its builder");
    assertThat(RingFile.read(file).devices()).isEqualTo(ring.devices());
  }

  @Test
  void aMistakeWritesNoRing() {
    assertThatThrownBy(() -> create("a a --disk d1")).isInstanceOf(UserMistake.class);
    assertThatThrownBy(() -> create("a:6200 --disk d1")).isInstanceOf(UserMistake.class);
    assertThat(directory).isDirectoryNotContaining("glob:**.gz");
  }

  @Test
  void makesTheRingsOfASchemeThatFits() throws Exception {
    assertThatThrownBy(() -> create("a b --disk d1 --disk d2 --disk d3 --erasure 4+2"))
        .hasMessageContaining("loss of one machine");
    assertThat(directory).isEmptyDirectory();

    assertThat(create("a b c --disk d1 --disk d2 --erasure 4+2 --policy-index 1"))
        .contains(
            "object-1.ring.gz: made, with replicas: 3",
            "fragments-1.ring.gz: made, with replicas: 6");
  }
}
