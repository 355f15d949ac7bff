package org.martlet.e2e.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.machine.UpMachine;

/// Whatever comes in, a proxy answers, blames no server, logs no stack trace and keeps no memory.
///
/// Each round has an account and a seed of its own. A finding names its seed, and
/// `-Dfuzz.seed=SEED -Dfuzz.rounds=1` plays that round alone. `-Dfuzz.rounds=10000` takes hours.
class FuzzIT {
  private static final long SEED = Long.getLong("fuzz.seed", 1);
  private static final int ROUNDS = Integer.getInteger("fuzz.rounds", 16);
  private static final int REQUESTS_PER_ROUND = 100;
  private static final int S3_REQUESTS_PER_ROUND = 60;
  private static final int FINDINGS_MAX = 30;

  /// Seeds with which [Shot#bytes] frames bodies so, and without a fault.
  private static final long CHUNKED = 0;

  private static final long OF_KNOWN_LENGTH = 1;
  private static final int AT_A_TIME = 4;

  /// Caches that are filled, and what belongs to connections.
  private static final long GROWTH_MAX = 24 << 20;

  private static final Pattern TOTAL = Pattern.compile("Total +\\d+ +(\\d+)");
  private static final Pattern TOKEN = Pattern.compile("(?i)x-auth-token: (\\S+)");
  static final Pattern BLAMES_THE_SERVER =
      Pattern.compile("50[02347] (Internal|Bad G|Service|Gateway|Insuff)|Exception|\\tat org");

  /// A leaked buffer is an error in the log.
  private static final Map<String, String> OPTIONS =
      Map.of(
          "MARTLET_JVM_OPTS",
          MartletProcess.QUICK_START + " -Dio.netty.leakDetection.level=paranoid",
          "MARTLET_PROXY_SERVER__CLIENT_API__ALLOW_ACCOUNT_MANAGEMENT",
          "true");

  private final Map<Integer, Integer> answers = new ConcurrentSkipListMap<>();
  private final List<String> findings = new ArrayList<>();

  /// Where the test listens, and nobody has reason to connect to.
  private String outsideUrl = "";

  @Test
  void whateverComesIsAnswered(@TempDir Path data) throws Exception {
    try (UpMachine cluster = UpMachine.up(data, OPTIONS);
        ServerSocket outside = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      outsideUrl = "http://127.0.0.1:" + outside.getLocalPort() + "/entity";
      Target target = new Target(URI.create(cluster.url()));
      int first = Math.min(ROUNDS, AT_A_TIME);
      play(target, 0, first);
      long before = liveBytes(cluster);
      play(target, first, ROUNDS);
      long growth = liveBytes(cluster) - before;
      target.answer(bytes("GET /healthcheck HTTP/1.1\r\nHost: localhost\r\n\r\n"));
      report(growth);
      assertThat(findings).isEmpty();
      assertThat(complaints(data)).isEmpty();
      outside.setSoTimeout(1);
      assertThatThrownBy(outside::accept)
          .as("no document has anything read")
          .isInstanceOf(SocketTimeoutException.class);
      int good = answers.getOrDefault(200, 0) + answers.getOrDefault(201, 0);
      assertThat(good).as("answers 200 and 201 of %s", answers).isGreaterThan(ROUNDS * 10);
      assertThat(growth).as("bytes more on the heap").isLessThan(GROWTH_MAX);
    }
  }

  private void play(Target target, int from, int to) throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(AT_A_TIME)) {
      List<Future<?>> rounds = new ArrayList<>();
      IntStream.range(from, to)
          .forEach(round -> rounds.add(threads.submit(() -> play(target, SEED + round))));
      for (Future<?> round : rounds) {
        round.get();
      }
    }
  }

  private Void play(Target target, long seed) throws IOException {
    Dice dice = new Dice(seed);
    Requests requests = new Requests("/v1/AUTH_fuzz" + seed, token(target), dice);
    begin(target, requests.beginning(), CHUNKED, answer -> {});
    shoot(target, dice, seed, REQUESTS_PER_ROUND, requests::next, answer -> {});
    S3Requests s3 = new S3Requests("fuzz" + seed, outsideUrl, dice);
    begin(target, s3.beginning(), OF_KNOWN_LENGTH, s3::learn);
    shoot(target, dice, seed, S3_REQUESTS_PER_ROUND, s3::next, s3::learn);
    return null;
  }

  private static void begin(Target target, List<Shot> shots, long framing, Consumer<String> learn)
      throws IOException {
    for (Shot shot : shots) {
      String answer = target.answer(shot.bytes(new Dice(framing)));
      assertThat(Target.status(answer)).as(answer).isBetween(200, 299);
      learn.accept(answer);
    }
  }

  private void shoot(
      Target target, Dice dice, long seed, int count, Supplier<Shot> shots, Consumer<String> learn)
      throws IOException {
    for (int i = 0; i < count && !isEnough(); i++) {
      byte[] request = shots.get().bytes(dice);
      String answer = target.answer(request);
      learn.accept(answer);
      answers.merge(Target.status(answer), 1, Integer::sum);
      if (isWrong(answer) || (answer.isEmpty() && hasWholeHead(request))) {
        add("seed %d, request %d:%n%s%n-->%n%s".formatted(seed, i, shown(request), shown(answer)));
      }
    }
  }

  private static boolean hasWholeHead(byte[] request) {
    return new String(request, StandardCharsets.ISO_8859_1).contains("\r\n\r\n");
  }

  private static boolean isWrong(String answer) {
    int status = Target.status(answer);
    boolean isFault = status >= 500 && status != 501 && status != 505;
    return isFault || answer.endsWith(Target.NO_END) || BLAMES_THE_SERVER.matcher(answer).find();
  }

  private synchronized void add(String finding) {
    findings.add(finding);
  }

  private synchronized boolean isEnough() {
    return findings.size() >= FINDINGS_MAX;
  }

  private static String token(Target target) throws IOException {
    String login = "GET /auth/v1.0 HTTP/1.1\r\nHost: localhost\r\n";
    String user = "X-Auth-User: admin:admin\r\nX-Auth-Key: admin\r\n\r\n";
    Matcher token = TOKEN.matcher(target.answer(bytes(login + user)));
    assertThat(token.find()).isTrue();
    return token.group(1);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static String shown(byte[] bytes) {
    return shown(new String(bytes, StandardCharsets.ISO_8859_1));
  }

  private static String shown(String text) {
    StringBuilder shown = new StringBuilder();
    text.chars()
        .limit(3000)
        .forEach(
            c ->
                shown.append(
                    c == '\n' || c >= ' ' && c < 127 ? "" + (char) c : "\\x%02x".formatted(c)));
    return shown.toString().replace("\\x0d\n", "\n");
  }

  /// After all garbage is gone.
  private static long liveBytes(UpMachine cluster) {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    String pid = Long.toString(cluster.server().pid());
    String histogram = MartletProcess.run(List.of(jcmd, pid, "GC.class_histogram"), null).output();
    Matcher total = TOTAL.matcher(histogram);
    assertThat(total.find()).as(histogram).isTrue();
    return Long.parseLong(total.group(1));
  }

  /// How far the requests got is in `e2e/target/fuzz.txt`, with all findings.
  private void report(long growth) throws IOException {
    Path file = MartletProcess.home().resolve("e2e/target/fuzz.txt");
    Files.createDirectories(file.getParent());
    String counts = "answers by status %s%n%d bytes more on the heap%n".formatted(answers, growth);
    Files.writeString(file, counts + String.join("\n----\n", findings));
  }

  private static List<String> complaints(Path data) throws IOException {
    try (Stream<String> lines = Files.lines(data.resolve("logs/martlet.log"))) {
      return lines
          .filter(line -> line.contains("Z ERROR ") || line.startsWith("\tat "))
          .limit(FINDINGS_MAX)
          .toList();
    }
  }
}
