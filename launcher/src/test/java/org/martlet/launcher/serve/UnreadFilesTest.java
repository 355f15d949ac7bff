package org.martlet.launcher.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.control.machine.Home;

class UnreadFilesTest {
  private static final String SAMPLE = "[listen]\nbind_port = 8080\n";

  @TempDir Path root;

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    return Files.writeString(root.resolve(name), text);
  }

  private List<String> warnings(Map<String, String> variables) throws IOException {
    write("usr/share/martlet/etc/proxy-server.toml", SAMPLE);
    write("home/etc/proxy-server.toml", "");
    return new UnreadFiles(root, variables).beside(new Home(root.resolve("home")));
  }

  @Test
  void anEditOfThePackagesFileIsNamed() throws IOException {
    write("etc/martlet/proxy-server.toml", SAMPLE + "[read_only]\nread_only = true\n");

    assertThat(warnings(Map.of()))
        .singleElement()
        .asString()
        .contains("sets read_only.read_only, but", "martlet config set");
  }

  @Test
  void aSampleOfAnotherReleaseAndTheFilesOfSingleRolesAreNoEdit() throws IOException {
    write("etc/martlet/proxy-server.toml", "# Other comments\n" + SAMPLE);
    assertThat(warnings(Map.of())).isEmpty();

    write("etc/martlet/proxy-server.toml", "[read_only]\nread_only = true\n");
    write("etc/martlet/rings/object.ring.gz", "");
    assertThat(warnings(Map.of())).isEmpty();
  }

  @Test
  void aFileWithAnotherNameIsNamedUnlessAVariableReadsIt() throws IOException {
    Path file = write("home/etc/proxy.toml", "");

    assertThat(warnings(Map.of())).singleElement().asString().startsWith(file + " is not read");
    assertThat(warnings(Map.of("MARTLET_PROXY_SERVER__TEMPAUTH_FILE", file.toString()))).isEmpty();
  }
}
