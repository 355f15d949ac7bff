package org.martlet.e2e.ci;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess.Finished;

/// `.ci/report` decides whether a run is green.
@Tag("scripts")
class ReportIT {
  private Sandbox checkout;

  @BeforeEach
  void aRunWithOneTestThatPassed(@TempDir Path root) throws IOException {
    assumeTrue(Ext4Image.isInstalled("xmlstarlet"), "xmlstarlet is not installed");
    checkout = new Sandbox(root);
    checkout.copy(".ci/report");
    checkout.write(".ci/allowed-skips", "# A comment.\nDiskIT.rots needs a loop device\n");
    checkout.write("log", "");
    ran("common", "GoodTest", "passes", "");
  }

  private void ran(String module, String name, String method, String outcome) throws IOException {
    checkout.write(module + "/src/test/java/a/" + name + ".java", "");
    checkout.write(
        module + "/target/test-reports/short/TEST-a." + name + ".xml",
        "<testsuite><testcase name='%s' time='1,200.5'>%s</testcase></testsuite>"
            .formatted(method, outcome));
  }

  private Finished report() {
    return checkout.run(".ci/report short log");
  }

  private void assertRed(String... failures) {
    Finished report = report();
    assertThat(report.output().lines().filter(line -> line.startsWith("FAILED  ")))
        .map(line -> line.substring("FAILED  ".length()).strip())
        .containsExactly(failures);
    assertThat(report.output()).endsWith(failures.length + " failed, 0 skipped\n");
    assertThat(report.exitCode()).isEqualTo(1);
  }

  @Test
  void aRunWhoseSkipsAreAllowedIsGreen() throws IOException {
    ran("e2e", "DiskIT", "rots(int)[2]", "<skipped message='it needs a loop device'/>");
    checkout.write("log", "10:00:00 ok      it starts (3 s)\n");
    Finished report = report();
    assertThat(report.output())
        .contains("1200 s  common GoodTest", "skipped e2e DiskIT.rots")
        .endsWith("2 passed, 0 failed, 1 skipped\n");
    assertThat(report.exitCode()).isZero();
  }

  @Test
  void allFailuresAreListedAndThoseOfTheManualFirst() throws IOException {
    ran("common", "BadTest", "fails", "<failure message='1 is&#10;not 2'/>");
    ran("e2e", "SlowIT", "hangs", "<error message='timed out'/>");
    ran("manual", "LinkTest", "leads", "<failure message='nowhere'/>");
    checkout.write(
        "log",
        """
        [ERROR] Failed to execute goal spotless
        [ERROR] Failed to execute goal spotless
        [ERROR] There was a timeout in the fork
        FAILED  ShellCheck: exit code 1
        10:00:00 FAILED  it starts (3 s)
        """);
    assertRed(
        "manual LinkTest.leads: nowhere",
        "common BadTest.fails: 1 is not 2",
        "e2e SlowIT.hangs: timed out",
        "build Failed to execute goal spotless",
        "build There was a timeout in the fork",
        "run ShellCheck: exit code 1",
        "step it starts (3 s)");
  }

  @Test
  void aFailedStepOfTheContainersIsListedWithWhatItPrinted() throws IOException {
    checkout.write(
        "log",
        """
        10:00:00 FAILED  a node is drained (9 s)
                moving data:
                09:59:58 failed: GET /a: 503
        10:00:01 ok      clients end (1 s)
        10:00:02 FAILED  all is well (1 s)
                node2 is away
        """);
    assertRed(
        "step a node is drained (9 s): | moving data: | 09:59:58 failed: GET /a: 503",
        "step all is well (1 s): | node2 is away");
  }

  @Test
  void aSkipThatIsNotOnTheListFails() throws IOException {
    ran("e2e", "DiskIT", "fills", "<skipped message='no root'/>");
    checkout.write("log", "docker/test is skipped: there is no docker\n");
    assertRed(
        "e2e DiskIT.fills: skipped, which .ci/allowed-skips does not allow: no root",
        "docker docker/test: skipped, which .ci/allowed-skips does not allow: there is no docker");
  }

  @Test
  void aSkipForAnotherReasonFails() throws IOException {
    ran("e2e", "DiskIT", "rots", "<skipped message='no root'/>");
    assertRed("e2e DiskIT.rots: skipped, which .ci/allowed-skips does not allow: no root");
  }

  @Test
  void aClassIsMissedOnlyInARunWithOneOfItsTags() throws IOException {
    checkout.write("e2e/src/test/java/a/PageIT.java", "@Tag(\"browser\")\n  @Tag(\"gate\")\n");
    assertThat(report().exitCode()).isZero();
    assertThat(checkout.run(".ci/report 'short gate'").output()).contains("PageIT: did not run");
    assertThat(checkout.run(".ci/report browser").output()).contains("PageIT: did not run");
  }

  @Test
  void aClassThatDidNotRunOrLeftHalfAReportFails() throws IOException {
    checkout.write("e2e/src/test/java/a/LostIT.java", "");
    ran("common", "CutTest", "ends", "<failure");
    Finished report = report();
    assertThat(report.output())
        .contains("FAILED  e2e LostIT: did not run", "CutTest.: its report cannot be read");
    assertThat(report.exitCode()).isEqualTo(1);
  }
}
