package org.martlet.e2e.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeEncryption;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.fuzz.ExtremeInputs.Input;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.identity.oidc.FakeIssuer;
import org.martlet.keymanager.KeyFile;
import org.martlet.proxyserver.s3.operation.S3Operation;

/// Each parser of a request gets the widest and the deepest inputs that fit its size limit. A
/// server with 512 MiB answers each with little processor time, and stays up.
///
/// `-Dfuzz.seed=N` draws other inputs, and `-Dfuzz.parser=REGEX` selects parsers by their names.
/// `e2e/target/parsers.txt` has the status and the cost of each input.
@Tag("gate")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ParserLimitsIT {
  private static final long SEED = Long.getLong("fuzz.seed", 1);
  private static final String SELECTED = System.getProperty("fuzz.parser", ".*");

  /// The costliest inputs take a quarter of this on a busy machine, with the server's compiler and collector.
  private static final Duration MAX_CPU_TIME = Duration.ofSeconds(10);

  /// The longest response is that of a bulk delete, which repeats up to 1,000 names.
  private static final int MAX_RESPONSE = 8 << 20;

  private static final int STRANGERS = 500;

  private static final Pattern READS_A_REQUEST =
      Pattern.compile(
          "new XmlReader\\(|(request|client)(\\(\\))?\\.body\\(\\)|"
              + "heldBody\\(\\)[.;]|JsonApi\\.bytes|readTree\\(|createParser\\(");

  /// These classes match [#READS_A_REQUEST], but pass a body on, or parse what the cluster wrote.
  private static final Set<String> NO_PARSERS =
      Set.of(
          "CanonicalRequest",
          "ObjectController",
          "OpenApi",
          "ProxyChanges",
          "RequestElements",
          "Selector",
          "SessionCodec",
          "TempUrls");

  /// Without a provider, the server parses no JWT.
  private static final String SETTINGS =
      """
      [[tempauth.user]]
      account = "test"
      user = "tester"
      key = "testing"
      groups = [".admin", ".reseller_admin"]
      [[identity.oidc]]
      name = "sso"
      issuer = "%s"
      audiences = ["martlet"]
      [[identity.oidc.rule]]
      claims = { sub = "nobody" }
      account = "test"
      policies = ["readonly"]
      """;

  private final Map<RequestParser, Target> parsers = new LinkedHashMap<>();
  private final List<String> costs = new ArrayList<>();
  private FakeIssuer issuer;
  private UpMachine machine;
  private Target proxy;

  @BeforeAll
  void start(@TempDir Path data) throws IOException {
    issuer = FakeIssuer.start(Clock.systemUTC());
    Path settings = Files.createDirectory(data.resolve("etc")).resolve("proxy-server.toml");
    Files.writeString(settings, SETTINGS.formatted(issuer.url()) + HomeEncryption.FIRST_SETTINGS);
    Path keys = data.resolve(Home.KEY_FILE);
    Files.createDirectories(keys.getParent());
    KeyFile.create(keys);
    machine = UpMachine.up(data, Map.of("MARTLET_MEMORY", "512m", "MARTLET_HEAP", ""));
    proxy = new Target(URI.create(machine.url()));
    Target console =
        new Target(
            URI.create(machine.server().await(Pattern.compile("console +(http[^,]+)")).group(1)));
    Shot logIn =
        new Shot("GET /auth/v1.0").with("X-Auth-User", "test:tester").with("X-Auth-Key", "testing");
    SwiftParsers swift = new SwiftParsers(found("(?i)x-auth-token: (\\S+)", must(logIn)));
    Dice dice = new Dice(SEED);
    byte[] openApi =
        Files.readAllBytes(MartletProcess.home().resolve("docs/reference/openapi.json"));

    new S3Parsers(fillBuckets(swift), dice).all().forEach(parser -> parsers.put(parser, proxy));
    swift.ofSwift().forEach(parser -> parsers.put(parser, proxy));
    parsers.put(swift.ofAdminApi(openApi, dice), proxy);
    swift.ofConsole().forEach(parser -> parsers.put(parser, console));
    String ticket = console.answer(swift.ticketForZip().bytes());
    parsers.put(SwiftParsers.ofZipForm(found("(get/[^\"]+)", ticket)), console);
  }

  /// @return the id of an open upload
  private String fillBuckets(SwiftParsers swift) throws IOException {
    String realm =
        """
        {"key":"%s","clusters":{"here":"%s/v1"},"allow_http":true}""";
    must(
        swift
            .request("PUT /api/v1/realms/" + SwiftParsers.SYNC_REALM)
            .body(realm.formatted(SwiftParsers.SYNC_KEY, machine.url())));
    // Strangers reach the bucket only if it has claimed its name, as CreateBucket does.
    must(S3Parsers.signed(new S3Signer(), "PUT /plain", Map.of(), ""));
    must(
        swift
            .request("PUT " + SwiftParsers.ACCOUNT + "/plain")
            .with("X-Container-Sync-Key", SwiftParsers.SYNC_KEY));
    String key =
        "{'user':'test:tester','admin':true,'access_key_id':'%s','secret_access_key':'%1$s'}";
    must(
        swift
            .request("POST /api/v1/keys")
            .body(key.replace('\'', '"').formatted(S3Parsers.ADMIN_KEY)));
    S3Signer signer = new S3Signer();
    Map<String, String> locking = Map.of("x-amz-bucket-object-lock-enabled", "true");
    must(S3Parsers.signed(signer, "PUT /locked", locking, ""));
    must(S3Parsers.signed(signer, "PUT /locked/o", Map.of(), "o"));
    must(S3Parsers.signed(signer, "PUT /plain/o", Map.of(), "o"));
    return found(
        "<UploadId>(\\w+)", must(S3Parsers.signed(signer, "POST /plain/o?uploads", Map.of(), "")));
  }

  private String must(Shot request) throws IOException {
    String response = proxy.answer(request.bytes());
    assertThat(Target.status(response)).as(response).isBetween(200, 299);
    return response;
  }

  private static String found(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as(text).isTrue();
    return matcher.group(1);
  }

  @AfterAll
  void stop() throws IOException {
    machine.close();
    issuer.close();
    Files.write(MartletProcess.home().resolve("e2e/target/parsers.txt"), costs, ISO_8859_1);
  }

  @TestFactory
  Stream<DynamicTest> eachParserAnswersItsExtremeInputsCheaply() {
    return parsers.keySet().stream()
        .filter(parser -> parser.name().matches(SELECTED))
        .map(parser -> dynamicTest(parser.name(), () -> sendInputs(parser)));
  }

  private void sendInputs(RequestParser parser) throws IOException {
    Target target = parsers.get(parser);
    List<String> findings = new ArrayList<>();
    String example = ExtremeInputs.numbered(parser.example(), 0);
    String first = target.answer(parser.request().apply(example).bytes());
    if (Target.status(first) != parser.status() || first.contains("MalformedXML")) {
      findings.add("the example: " + beginning(first));
    }
    for (Input input : parser.inputs()) {
      byte[] request = parser.request().apply(input.text().get()).bytes();
      Duration before = cpuTime();
      String response = target.answer(request);
      assertThat(machine.isAlive())
          .as("%s: %s%n%s", parser, input.name(), machine.warnings())
          .isTrue();
      Duration cost = cpuTime().minus(before);
      int status = Target.status(response);
      String line =
          "%5d ms, status %d, %8d bytes: %s: %s"
              .formatted(cost.toMillis(), status, response.length(), parser, input.name());
      costs.add(line);
      boolean isAnswered = status >= 200 && (status < 500 || status == 501);
      if (!isAnswered
          || FuzzIT.BLAMES_THE_SERVER.matcher(response).find()
          || cost.compareTo(MAX_CPU_TIME) > 0
          || response.length() > MAX_RESPONSE) {
        findings.add(line + ": " + beginning(response));
      }
    }
    assertThat(findings).as("%s with the seed %d", parser, SEED).isEmpty();
  }

  /// Each stranger sends nearly all of a body that is read before its sender is known, and waits.
  @ParameterizedTest
  @ValueSource(strings = {"/", "/api/v1/keys", "/minio/admin/v3/info", "/plain", "/v1/AUTH_test/a"})
  void slowStrangersShareAPoolOfMemory(String path) throws IOException {
    String line = "POST " + path;
    Shot shot =
        switch (path) {
          case "/" ->
              new Shot(line)
                  .with("Content-Type", "application/x-www-form-urlencoded")
                  .body("Action=AssumeRole&a=" + "a".repeat(95_000));
          case "/api/v1/keys" -> longCall("martlet", line);
          case "/minio/admin/v3/info" -> longCall("s3", line);
          default -> S3Parsers.form(path, "--edge\r\n" + numberedFields());
        };
    byte[] request = shot.bytes();
    List<Socket> strangers = new ArrayList<>();
    try {
      while (strangers.size() < STRANGERS) {
        strangers.add(new Socket(proxy.uri().getHost(), proxy.uri().getPort()));
        strangers.getLast().getOutputStream().write(request, 0, request.length - 1);
      }
      // The pool has room for fewer than 70 of these bodies.
      Waiting.await("the refusals", () -> answered(strangers).size() > STRANGERS - 70);
      for (Socket refused : answered(strangers)) {
        assertThat(refused.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 503");
      }
      must(S3Parsers.signed(new S3Signer(), "PUT /plain/o", Map.of(), "o"));
      Shot shortForm =
          S3Parsers.form("/plain", S3Parsers.part("key", "k") + S3Parsers.part("file", ""));
      assertThat(Target.status(proxy.answer(shortForm.bytes()))).isEqualTo(403);
    } finally {
      for (Socket stranger : strangers) {
        stranger.close();
      }
    }
    Waiting.await("the memory to return", () -> Target.status(proxy.answer(request)) / 100 == 4);
  }

  private static Shot longCall(String service, String line) {
    S3Signer stranger = new S3Signer(service, "STRANGER", "unknown");
    return S3Parsers.signed(stranger, line, Map.of("User-Agent", "MinIO"), " ".repeat(65_000));
  }

  private static String numberedFields() {
    return IntStream.range(0, 12_000).mapToObj(i -> i + ":\r\n").collect(joining());
  }

  private static List<Socket> answered(List<Socket> clients) throws IOException {
    List<Socket> found = new ArrayList<>();
    for (Socket client : clients) {
      if (client.getInputStream().available() > 0) {
        found.add(client);
      }
    }
    return found;
  }

  /// The status line and the beginning of the body.
  private static String beginning(String response) {
    String text = response.replaceFirst("(?s)\r\n.*?\r\n\r\n", " ");
    return text.substring(0, Math.min(300, text.length()));
  }

  private Duration cpuTime() {
    return ProcessHandle.of(machine.server().pid())
        .flatMap(process -> process.info().totalCpuDuration())
        .orElse(Duration.ZERO);
  }

  @Test
  void everyDocumentOfTheS3ApiHasARow() {
    assertThat(parsers.keySet().stream().map(RequestParser::name))
        .containsAll(
            Stream.of(S3Operation.values())
                .filter(S3Operation::hasDocument)
                .map(S3Operation::text)
                .toList());
  }

  @Test
  void everyClassThatReadsARequestHasARow() throws IOException {
    List<String> readers = new ArrayList<>();
    for (String module : List.of("proxy-server", "console")) {
      try (Stream<Path> files =
          Files.walk(MartletProcess.home().resolve(module + "/src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (READS_A_REQUEST.matcher(Files.readString(file)).find()) {
            readers.add(file.getFileName().toString().replace(".java", ""));
          }
        }
      }
    }
    readers.removeAll(NO_PARSERS);

    assertThat(parsers.keySet().stream().flatMap(parser -> Stream.of(parser.classes().split(" "))))
        .as("the classes in S3Parsers and SwiftParsers")
        .containsAll(readers);
  }
}
