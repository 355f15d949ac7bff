package org.martlet.launcher.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Network;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.serve.MinioVariables.Setting;
import org.martlet.proxyserver.auth.keys.KeyPair;
import picocli.CommandLine;

class MinioTranslationTest {
  @TempDir Path work;

  @Test
  void theNewestNameWinsAndTheOtherIsNamedAsUnread() throws IOException {
    Path file = Files.writeString(work.resolve("secret"), "\uFEFFa long secret\r\n");
    Map<String, String> ours =
        new MinioVariables(
                Map.of(
                    "MINIO_ROOT_USER",
                    "new",
                    "MINIO_ACCESS_KEY",
                    "old",
                    "MINIO_ROOT_PASSWORD",
                    "",
                    "MINIO_SECRET_KEY_FILE",
                    file.toString()))
            .translated();
    assertThat(FirstUser.read(ours).key()).contains(new KeyPair("new", "a long secret"));
    assertThat(StrayVariables.check(ours).orElseThrow()).contains("no effect: MINIO_ACCESS_KEY.");
  }

  @ParameterizedTest
  @CsvSource({
    "OTHER, MINIO_ROOT_PASSWORD is missing",
    "MINIO_SECRET_KEY, MINIO_SECRET_KEY is wrong",
    "MINIO_DISTRIBUTED_MODE_ENABLED, For several machines",
    "MINIO_SCHEME, the files for HTTPS",
    "MARTLET_ACCESS_KEY, are both set"
  })
  void mistakesHaveTheNamesThatWereUsed(String name, String message) {
    assertThatThrownBy(
            new MinioVariables(Map.of("MINIO_ROOT_USER", "app", name, "hush"))::translated)
        .hasMessageContaining(message)
        .hasMessageNotContaining("hush");
  }

  @Test
  void bitnamisVariablesNameTheDirectoryAndThePort() {
    var given =
        new MinioVariables(
            Map.of(
                "MINIO_DATA_DIR",
                "/volume",
                "MINIO_API_PORT_NUMBER",
                "9100",
                "MINIO_SCHEME",
                "http",
                "MINIO_DISTRIBUTED_MODE_ENABLED",
                "no"));

    assertThat(given.items(Setting.VOLUMES)).containsExactly("/volume");
    assertThat(given.address(Setting.ADDRESS, Setting.PORT)).hasValue(":9100");
    assertThat(given.translated()).isEmpty();
  }

  @Test
  void aFirstStartKeepsTheBucketsOfAnInterruptedOne() throws IOException {
    Home home = new Home(work.resolve("home"));
    home.makeDirectories();
    home.write(home.firstKeyDue(), "photos");
    List<Path> disks = List.of(Files.createDirectories(work.resolve("d1/logs")).getParent());
    StartOptions start = CommandLine.populateCommand(new StartOptions(), "--home=" + home.root());
    start.open(disks, known -> known, known -> known, BucketFolders.in(disks));
    assertThat(BucketFolders.due(home)).containsExactly("photos", "logs");
  }

  private static Network network(String api, String console) {
    return new MinioAddresses(
            Optional.ofNullable(api), Optional.ofNullable(console), Optional.empty())
        .applyTo(Network.ALONE);
  }

  @ParameterizedTest
  @CsvSource({
    ",, 0.0.0.0, 9000, 9001",
    ":80, 0.0.0.0:9090, 0.0.0.0, 80, 9090",
    "[::1]:9001, :9000, ::1, 9001, 9000"
  })
  void addresses(String api, String console, String host, int clients, int browsers) {
    assertThat(network(api, console))
        .extracting(Network::listen, Network::ports)
        .containsExactly(host, new Network.Ports(clients, browsers, 6200));
  }

  @Test
  void anyAddressIsReadWithItsPortOrRefused() {
    List<String> pieces = List.of(":", "[", "]", "::1", "9000", "7", "host", "/", " ", ".", "ü");
    Random random = new Random(1);
    int read = 0;
    for (int round = 0; round < 20_000; round++) {
      String text =
          random
              .ints(random.nextInt(7), 0, pieces.size())
              .mapToObj(pieces::get)
              .collect(Collectors.joining());
      try {
        int port = network(text, null).ports().clients();
        assertThat(text).endsWith(":" + port);
        read++;
      } catch (UserMistake e) {
        assertThat(e.getMessage()).isNotEqualTo("null");
      }
    }
    assertThat(read).isPositive();
  }

  @ParameterizedTest
  @CsvSource({"photos/2026, not an empty folder", "My Photos, cannot become a bucket"})
  void onlyEmptyFoldersWithTheNamesOfBucketsAreTaken(String other, String message)
      throws IOException {
    Files.createDirectory(work.resolve("lost+found"));
    Files.createDirectory(work.resolve("logs"));
    assertThat(BucketFolders.in(List.of(work)).names()).containsExactly("logs");
    Files.createDirectories(work.resolve(other));
    assertThatThrownBy(() -> BucketFolders.in(List.of(work))).hasMessageContaining(message);
  }

  @Test
  void aWrongWebhookIsRefusedByItsVariableAndWithoutItsValue() {
    String prefix = "MINIO_NOTIFY_WEBHOOK_";
    Map<String, String> right =
        Map.of(prefix + "ENABLE", "on", prefix + "ENDPOINT", "http://127.0.0.1/");
    assertThat(new MinioVariables(right).translated()).isEmpty();
    Map.of(
            "ENABLE",
            "sesame",
            "ENDPOINT",
            "http://a:sesame@127.0.0.1/",
            "AUTH_TOKEN",
            "sesame\nx",
            "ENABLE_a.b",
            "on")
        .forEach(
            (name, value) -> {
              Map<String, String> wrong = new HashMap<>(right);
              wrong.put(prefix + name, value);
              assertThatThrownBy(new MinioVariables(wrong)::translated)
                  .hasMessageStartingWith(prefix + name + " must")
                  .hasMessageNotContaining("sesame");
            });
  }
}
