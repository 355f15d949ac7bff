package org.martlet.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.MartletProcess;

/// The checks of health and `martlet cluster may-stop` on the cluster of `docs/run/install.md`,
/// with 4+2. What the commands printed is in `target/health.txt` afterwards.
@Tag("handbook")
class HealthIT {
  private static final List<String> MACHINES = List.of("s1", "s2", "s3");
  private static final Pattern KEY = Pattern.compile("^ +key +(\\S+)$", Pattern.MULTILINE);

  private static final String TOOLS =
      """
      export CURL_CA_BUNDLE=/var/lib/martlet/tls/ca.pem
      ready() { curl -s -w ' %{http_code}\\n' "http://127.0.0.1:6203/ready$1" | tr -d '\\n'; echo; }
      await() { until ready "$1" | grep "$2"; do sleep 1; done; }
      may_stop() { martlet cluster may-stop "$@" && echo 'exit 0' || echo "exit $?"; }
      """;

  /// Writes and reads coded objects through each machine that is ready, until it is told to end.
  /// Only a connection to a machine that stops may fail.
  private static final String CLIENT =
      """
      token=$(curl -fsS -D - -H 'X-Auth-User: main:admin' -H "X-Auth-Key: $key" \\
        https://10.0.0.11:8080/auth/v1.0 | tr -d '\\r' | sed -n 's/^X-Auth-Token: //Ip')
      swift() {
        curl -s -o /tmp/said -w '%{http_code} ' -H "X-Auth-Token: $token" "${@:2}" \\
          "https://$host:8080/v1/AUTH_main/$1" || true
        echo "$1 $(head -c 200 /tmp/said | tr -cd '[:print:]')"
      }
      head -c 1500000 /dev/urandom > /tmp/body
      host=10.0.0.11 && swift load -X PUT
      for ((n = 1; ; n++)); do
        [ ! -e /tmp/end ] || break
        host=10.0.0.1$((n % 3 + 1))
        swift load/$n -T /tmp/body | tee /tmp/last
        if grep -q ^201 /tmp/last; then echo $n >> /tmp/stored; fi
        if [ -s /tmp/stored ]; then swift load/$(tail -n 20 /tmp/stored | shuf -n 1); fi
        sleep 0.5
      done > /tmp/results &
      """;

  @TempDir Path work;
  private Operator operator;

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void checksAndCommandTellWhatTheClusterCanDo() throws IOException {
    Optional<String> missing = Hosts.missing();
    assumeTrue(missing.isEmpty(), missing.orElse(""));
    try (Hosts machines = Hosts.start(work, MACHINES)) {
      operator = new Operator(machines, Path.of("target", "health.txt"));
      String key = install();
      aMachineThatIsCutOffSaysSo();
      aDeadDiskHoldsTheOthersBack();
      aRollingRestartFailsNoRequest(key);
    }
  }

  private String install() throws IOException {
    List<Handbook.Block> blocks = blocks("install");
    for (String machine : MACHINES) {
      operator.type(machine, MartletProcess.home().resolve("etc/install").toString());
      operator.type(machine, runnable(blocks, "Prepare each machine"));
    }
    Matcher key = KEY.matcher(operator.type("s1", "martlet cluster init"));
    assertThat(key.find()).as("init shows the operator's key").isTrue();
    assertThat(on("s1", "may_stop")).contains("Requests fail whenever 10.0.0.11 stops", "exit 3");
    operator.type("s2", "martlet cluster join 10.0.0.11");
    operator.type("s3", "martlet cluster join 10.0.0.11");
    operator.type("s1", "martlet cluster apply --yes --erasure 4+2 --default");
    assertThat(on("s1", "may_stop --wait --json")).contains("\"may_stop\" : true", "exit 0");
    return key.group(1);
  }

  private void aMachineThatIsCutOffSaysSo() throws IOException {
    // Its packets vanish, as behind a firewall.
    String peers = "for peer in 11 12; do ip neighbour %s 10.0.0.$peer dev eth0 %s; done\n";
    on("s3", peers.formatted("replace", "lladdr 02:00:00:00:00:99") + "await ?cluster isolated");
    assertThat(on("s3", "ready ''; ready ?member").lines())
        .satisfiesExactly(
            plain -> assertThat(plain).isEqualTo("ready 200"),
            member -> assertThat(member).startsWith("isolated").endsWith("503"));
    assertThat(on("s2", "ready ?cluster; sleep 5; ready ?cluster").lines())
        .containsOnly("ready 200");
    assertThat(on("s1", "may_stop")).contains("10.0.0.13 is away", "exit 1");
    assertThat(on("s1", "may_stop 10.0.0.13")).contains("exit 0");
    on("s3", peers.formatted("delete", "") + "await ?member 200");
    assertThat(on("s1", "martlet status || true")).doesNotContain("cannot be read");
    assertThat(on("s1", "may_stop --wait")).contains("exit 0");
  }

  private void aDeadDiskHoldsTheOthersBack() throws IOException {
    on("s2", "martlet disk close --force d2; await ?member degraded");
    assertThat(on("s2", "ready ?cluster")).contains("ready 200");
    assertThat(on("s1", "may_stop --wait --timeout 1"))
        .contains("disk d2 of 10.0.0.12 is", "exit 1");
    assertThat(on("s2", "may_stop")).contains("exit 0");
    on("s2", "martlet disk add d2; await ?member 200");
  }

  private void aRollingRestartFailsNoRequest(String key) throws IOException {
    assertThat(on("s1", "may_stop --wait --reserve; ready ?member; ready ?cluster"))
        .contains("leaving: it is reserved to stop 503", "ready 200");
    String restart = blocks("upgrade").getFirst().commands();
    String printed =
        on(
            "s1",
            "key='%s'\n%s%s\nmartlet cluster may-stop --wait; touch /tmp/end; wait"
                .formatted(key, CLIENT, restart));
    for (int machine = 11; machine <= 13; machine++) {
      assertThat(printed).contains("10.0.0." + machine + " may stop now.");
    }
    assertThat(on("s1", "cat /tmp/results").lines())
        .anyMatch(line -> line.startsWith("201"))
        .anyMatch(line -> line.startsWith("200"))
        .allMatch(line -> line.matches("(20[01]|000|100) .*|503 .*The server is stopping.*"));
  }

  private String on(String machine, String commands) throws IOException {
    return operator.type(machine, TOOLS + commands);
  }

  private static List<Handbook.Block> blocks(String page) throws IOException {
    return Handbook.read(MartletProcess.home().resolve("docs/run/" + page + ".md")).blocks();
  }

  private static String runnable(List<Handbook.Block> blocks, String chapter) {
    return blocks.stream()
        .filter(block -> block.chapter().equals(chapter) && !block.machines().isEmpty())
        .findFirst()
        .orElseThrow()
        .commands();
  }
}
