package org.martlet.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.MartletProcess;

/// The commands of `docs/run/install.md` on four machines, with objects stored before the fourth
/// joins. What they printed, and how long each took, is in `target/first-cluster.txt` afterwards.
@Order(5)
@Tag("handbook")
class FirstClusterIT {
  private static final List<String> MACHINES = List.of("s1", "s2", "s3", "s4");
  private static final List<String> FIRST = List.of("Prepare each machine", "Make the cluster");

  @TempDir Path work;

  @Test
  void sevenCommandsMakeAClusterAndThreeAddAMachine() throws IOException {
    Optional<String> missing = Hosts.missing();
    assumeTrue(missing.isEmpty(), missing.orElse(""));
    try (Hosts machines = Hosts.start(work, MACHINES)) {
      Operator operator = new Operator(machines, Path.of("target", "first-cluster.txt"));
      for (String machine : MACHINES) {
        // It makes what the package has.
        operator.type(machine, MartletProcess.home().resolve("etc/install").toString());
      }
      String session = Client.session(operator.follow("install", b -> FIRST.contains(b.chapter())));
      operator.type("s3", session + "swift old -X PUT; swift 'old/[1-30]' -X PUT -d content");

      operator.follow("install", block -> !FIRST.contains(block.chapter()));

      String afterLoss =
          operator.type(
              "s4",
              session
                  + """
                  ssh root@s1 systemctl kill --signal=KILL martlet
                  swift 'old/[1-30]' -w '\\n%{http_code}\\n' | grep -cx 200
                  curl -s -o /dev/null -w 'plain %{http_code}\\n' http://$host:8080/info
                  curl -s -o /dev/null -w 'console %{http_code}\\n' -H 'X-Martlet-Console: 1' \\
                    -d "{\\"user\\": \\"main:admin\\", \\"key\\": \\"$key\\"}" https://$host:8090/api/session/start
                  """);
      assertThat(afterLoss.lines()).contains("30", "plain 421", "console 200");
    }
  }
}
