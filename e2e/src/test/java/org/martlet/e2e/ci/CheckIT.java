package org.martlet.e2e.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.MartletProcess.Finished;

/// What `./check` asks Maven to do.
@Tag("scripts")
class CheckIT {
  private static final String COMMIT =
      "git add -A && git -c user.name=a -c user.email=a@localhost -c commit.gpgsign=false"
          + " commit -qm change";

  private Sandbox checkout;

  @BeforeEach
  void aCheckoutWithoutChanges(@TempDir Path root) throws IOException {
    checkout = new Sandbox(root);
    checkout.copy("check");
    checkout.copy(".ci/suites.sh");
    checkout.write(
        ".ci/suites", "[suite \"engine\"]\npaths = helm/ common/*/kv/\n[suite \"browser\"]\n");
    List<String> modules = List.of("manual", "common", "proxy-server", "launcher", "e2e");
    StringBuilder parent = new StringBuilder();
    modules.forEach(module -> parent.append("<module>").append(module).append("</module>\n"));
    checkout.write("pom.xml", parent.toString());
    checkout.write("e2e/src/test/java/UpIT.java", "");
    checkout.write("launcher/src/main/java/Main.java", "import a.New;");
    checkout.write("common/src/main/java/Other.java", "import a.NewOther;");
    assertThat(checkout.run("git init -q && " + COMMIT).exitCode()).isZero();
  }

  private List<String> commands(String arguments) {
    Finished finished = checkout.run("./check --dry-run " + arguments);
    assertThat(finished.exitCode()).as(finished.output()).isZero();
    return finished.output().lines().toList();
  }

  @Test
  void aChangeInTheProxyRunsItsTestsAndTheUnitTestsOfItsUsers() throws IOException {
    checkout.write("proxy-server/src/main/java/a/New.java", "");
    List<String> commands = commands("");
    assertThat(commands)
        .singleElement()
        .asString()
        .contains(" -Pgate,check -pl launcher,manual,proxy-server ", "excluded=.*/[^/N]")
        .contains("proxyserver/**/*Test", "proxyserver/**/*IT", "launcher/**/*Test")
        .doesNotContain("common/", "launcher/**/*IT", "e2e/**/*IT");

    assertThat(checkout.run(COMMIT).exitCode()).isZero();
    assertThat(commands("")).as("the last commit").isEqualTo(commands);
  }

  @Test
  void aChangedPageRunsOnlyTheChecksOfTheManual() throws IOException {
    checkout.write("README.md", "");
    assertThat(commands("")).singleElement().asString().contains(" -pl manual ");
  }

  @Test
  void aChangedTestOfASuiteRuns() throws IOException {
    checkout.write("common/src/test/java/RotTest.java", "@Tag(\"engine\")\nclass RotTest {}\n");
    checkout.write("e2e/src/test/java/UpIT.java", "class UpIT {}\n");
    assertThat(commands(""))
        .anyMatch(command -> command.endsWith(" -Dtest=RotTest"))
        .anyMatch(command -> command.endsWith(" -Dit.test=UpIT"));
  }

  @Test
  void suitesAreNamedForTheirPathsAndTheirTests() throws IOException {
    checkout.write("common/src/main/java/kv/Store.java", "");
    assertThat(commands("").getLast()).endsWith(": .ci/run engine");
    checkout.write("e2e/src/test/java/UpIT.java", "  @Tag(\"browser\")\n");
    assertThat(commands("").getLast()).endsWith(": .ci/run engine browser");
  }

  @Test
  void withoutAChangeOrAnEarlierCommitNothingPasses() {
    Finished refused = checkout.run("./check");
    assertThat(refused.output()).startsWith("check: nothing has changed");
    assertThat(refused.exitCode()).isEqualTo(2);
  }

  @Test
  void aMisspeltNameIsRefused() {
    assertThat(commands("UpIT -Dseed=1")).singleElement().asString().endsWith("=UpIT -Dseed=1");
    Finished refused = checkout.run("./check UppIT");
    assertThat(refused.output()).startsWith("check: there is no module or test class UppIT");
    assertThat(refused.exitCode()).isEqualTo(2);
  }
}
