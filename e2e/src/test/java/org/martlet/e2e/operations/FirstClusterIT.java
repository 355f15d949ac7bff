package org.martlet.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
  private static final Pattern KEY = Pattern.compile("^ +key +(\\S+)$", Pattern.MULTILINE);

  /// Logs in at the machine's own proxy, with the authority of its own home.
  private static final String SESSION =
      """
      export CURL_CA_BUNDLE=/var/lib/martlet/tls/ca.pem
      host=$(hostname -I | cut -d ' ' -f 1)
      key='%s'
      token=$(curl -fsS -D - -H 'X-Auth-User: main:admin' -H "X-Auth-Key: $key" \\
        https://$host:8080/auth/v1.0 | tr -d '\\r' | sed -n 's/^X-Auth-Token: //Ip')
      swift() { curl -fsS --fail-early -H "X-Auth-Token: $token" "${@:2}" "https://$host:8080/v1/AUTH_main/$1"; }
      """;

  @TempDir Path work;

  @Test
  @Tag("gate")
  void sevenCommandsMakeAClusterAndThreeAddAMachine() throws IOException {
    Optional<String> missing = Machines.missing();
    assumeTrue(missing.isEmpty(), missing.orElse(""));
    try (Machines machines = Machines.start(work, MACHINES)) {
      Operator operator = new Operator(machines, Path.of("target", "first-cluster.txt"));
      for (String machine : MACHINES) {
        // It makes what the package has.
        operator.type(machine, MartletProcess.home().resolve("etc/install").toString());
      }
      Matcher key = KEY.matcher(operator.follow("install", b -> FIRST.contains(b.chapter())));
      assertThat(key.find()).as("init shows the operator's key").isTrue();
      String session = SESSION.formatted(key.group(1));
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
