package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.change.ApplyCommand;
import org.martlet.cli.change.RemoveCommand;
import org.martlet.cli.change.ShowCommand;
import org.martlet.cli.disk.DiskCommands;
import org.martlet.cli.user.UserApi;
import org.martlet.control.machine.Home;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.Machine;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.cluster.MachineRequests;

/// Machines and disks are changed from a computer that has only a log-in.
@Tag("operations")
class ChangesByLogInIT {
  @TempDir Path root;
  @AutoClose private Machine first;
  @AutoClose private Machine second;

  @Test
  void aMachineComesAndGoesAndADiskLeaves() throws Exception {
    first = ConsoleMachine.of(root, 57, 4);
    second = ConsoleMachine.of(root, 58, 0);
    first.init().awaitReady();
    SwiftClient owner = first.client();
    owner.createContainer("kept");
    owner.put("/kept/o", new byte[100]);
    Matcher join =
        Pattern.compile("cluster join .*").matcher(first.paste("martlet cluster invite"));
    assertThat(join.find()).isTrue();
    second.add(second.disk("e1")).setUp(join.group()).awaitReady();
    assertPages();
    String auth = "--auth=" + first.url();

    assertThat(elsewhere("cluster apply")).contains("add machine", "add --yes").endsWith("exit 1");
    assertThat(elsewhere("cluster apply --yes --replicas 1"))
        .contains("--replicas needs the cluster's files");
    assertThat(elsewhere("cluster apply --yes"))
        .contains("All data is in its place.")
        .endsWith("exit 0");
    assertThat(first.call(new DiskCommands(), "list"))
        .containsPattern(second.name() + " +e1 +online");
    assertThat(elsewhere("cluster remove --dead " + second.name())).contains("is not dead");
    assertThat(first.call(new RemoveCommand(), auth, second.name())).contains("Pending: drain");
    assertThat(elsewhere("disk remove d4 --yes")).contains("--machine ADDRESS");
    assertThat(elsewhere("disk remove d4 --yes --machine " + first.name())).endsWith("exit 0");

    assertThat(first.call(new ShowCommand(), auth))
        .contains("d3")
        .doesNotContain("d4", "e1", "Pending");
    assertThat(first.call(new DiskCommands(), "remove", "d4")).contains("has left the cluster");
    assertThat(owner.get("/kept/o").body()).hasSize(100);

    assertThat(first.call(new ShowCommand(), auth, "--json"))
        .isEqualTo(first.call(new ShowCommand(), "--json"));
    assertThat(first.call(new ApplyCommand(), auth, "--json", "--dry-run"))
        .isEqualTo(first.call(new ApplyCommand(), "--json", "--dry-run"));
  }

  private void assertPages() throws Exception {
    try (UserApi api = UserApi.asCluster(new Home(first.home()).clusterFile())) {
      var one = api.call(MachineRequests.MACHINES, new Paging("", Optional.of(1)));
      var two =
          api.call(MachineRequests.MACHINES, new Paging(one.next().orElseThrow(), Optional.of(1)));
      assertThat(one.machines().members()).extracting("address").containsExactly(first.name());
      assertThat(two.machines().members()).extracting("address").containsExactly(second.name());
      assertThat(two.next()).isEmpty();
      var disks =
          api.call(
              MachineRequests.DISKS,
              new MachineRequests.OfMachine(first.name(), "d1", Optional.of(2)));
      assertThat(disks.disks()).extracting("name").containsExactly("d2", "d3");
      assertThat(disks.next()).hasValue("d3");
    }
  }

  private String elsewhere(String command) {

    return first
        .paste(
            "MARTLET_HOME= ST_AUTH=%s/auth/v1.0 ST_KEY=%s martlet %s --as %s 2>&1 && echo exit 0 || echo exit $?"
                .formatted(first.url(), Machine.SECRET, command, Machine.USER))
        .strip();
  }
}
