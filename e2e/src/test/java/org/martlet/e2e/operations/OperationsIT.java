package org.martlet.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.MartletProcess;

/// The commands of the pages in `docs/run`, in their order, on the cluster of `install.md`. Each
/// page goes on with the cluster that the one before it has left. What they printed, and how long
/// each took, is in `target/operations.txt` afterwards.
///
/// It takes longest, so it begins first. The other classes with an order follow in its thread, and
/// short ones fill the second thread to the end.
@Order(1)
@Tag("handbook")
class OperationsIT {
  private static final List<String> MACHINES = List.of("s1", "s2", "s3", "s4");
  private static final String LEAK = "After a leak";
  private static final Pattern SETTING =
      Pattern.compile("martlet config set ([a-z0-9_:-]+\\.[\\w.]+) ('[^']*'|\\w+)");

  /// A request with the token and the authority that a client has got at the beginning.
  private static final String EARLY_CLIENT =
      """
      early() {
        curl -s -o /dev/null -w '%{http_code}\\n' --cacert ~/early-ca.pem \\
          -H "X-Auth-Token: $(cat ~/early-token)" https://10.0.0.13:8080/v1/AUTH_main/kept/1
      }
      """;

  @TempDir Path work;
  private Operator operator;
  private String session;

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void everyCommandOfTheHandbookDoesWhatItSays() throws IOException {
    Optional<String> missing = Hosts.missing();
    assumeTrue(missing.isEmpty(), missing.orElse(""));
    try (Hosts machines = Hosts.start(work, MACHINES)) {
      operator = new Operator(machines, Path.of("target", "operations.txt"));
      install();
      follow("change", "upgrade");
      clientsOutliveNewSecretsButNotALeak();
      follow("key-managers", "backup", "replace-disk");
      awaitHealth();
      follow("recover");
      awaitHealth();
      follow("drills");
      assertThat(operator.type("s3", session + "swift 'kept/[1-20]' -w '\\n' | grep -cx content"))
          .as("the first objects, of which half are encrypted")
          .isEqualToIgnoringWhitespace("20");
      theClusterTakesEverySettingOfTheManual();
    }
  }

  private void install() throws IOException {
    for (String machine : MACHINES) {
      // It makes what the package has.
      operator.type(machine, MartletProcess.home().resolve("etc/install").toString());
    }
    session = Client.session(operator.follow("install", block -> true));
    operator.type(
        "s1",
        session
            + """
            swift kept -X PUT
            swift 'kept/[1-10]' -X PUT -d content
            echo "$token" > ~/early-token
            cp $CURL_CA_BUNDLE ~/early-ca.pem
            eval "$(martlet users create main:sam --owner --s3-key)"
            mkdir secret
            for number in $(seq 11 20); do printf content > secret/$number; done
            aws --endpoint-url "$AWS_ENDPOINT_URL" s3 cp --sse AES256 --recursive secret s3://kept/
            """);
  }

  private void clientsOutliveNewSecretsButNotALeak() throws IOException {
    operator.follow("security", block -> !block.chapter().equals(LEAK));
    assertThat(operator.type("s1", EARLY_CLIENT + "early")).isEqualToIgnoringWhitespace("200");
    operator.type("s1", "if cmp -s ~/early-ca.pem /var/lib/martlet/tls/ca.pem; then exit 1; fi");

    operator.type(
        "s1", session + "echo \"$token\" > ~/early-token; cp $CURL_CA_BUNDLE ~/early-ca.pem");
    operator.follow("security", block -> block.chapter().equals(LEAK));
    operator.type("s1", EARLY_CLIENT + "until early | grep 401; do sleep 1; done");
  }

  private void theClusterTakesEverySettingOfTheManual() throws IOException {
    List<MatchResult> settings = new ArrayList<>();
    for (String folder : List.of("docs/run", "docs/use")) {
      try (Stream<Path> pages = Files.list(MartletProcess.home().resolve(folder))) {
        for (Path page : pages.filter(OperationsIT::isSearched).sorted().toList()) {
          SETTING.matcher(Files.readString(page)).results().forEach(settings::add);
        }
      }
    }
    assertThat(settings).hasSizeGreaterThan(5);
    for (MatchResult setting : settings) {
      operator.type("s2", setting.group() + "\nmartlet config unset " + setting.group(1));
    }
  }

  /// The examples of `settings.md` may build on each other, or be refused on purpose.
  private static boolean isSearched(Path file) {
    return file.toString().endsWith(".md") && !file.endsWith("settings.md");
  }

  private void follow(String... pages) throws IOException {
    for (String page : pages) {
      operator.follow(page, block -> true);
    }
  }

  private void awaitHealth() throws IOException {
    operator.type(
        "s1", "until martlet status > /dev/null; do sleep 1; martlet repair pass || true; done");
  }
}
