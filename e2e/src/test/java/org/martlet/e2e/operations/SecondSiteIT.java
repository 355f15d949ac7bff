package org.martlet.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.MartletProcess.Finished;

/// Runs the commands of `docs/run/second-site.md` on real servers, and kills the first one.
@Tag("sites")
class SecondSiteIT {
  private static final String SECRET = "the-key-of-the-first-operator";
  private static final int PORT = 14_400;

  /// A terminal at a site. Debian's `aws` takes the address only as an option.
  private static final String SHELL =
      """
   export PATH="$0:$PATH" MARTLET_HOME="$PWD/home" AWS_DEFAULT_REGION=us-east-1 AWS_EC2_METADATA_DISABLED=true
   export AWS_ACCESS_KEY_ID=OPERATOR AWS_SECRET_ACCESS_KEY="$2" url="$1"
   aws() { command aws --endpoint-url "$url" "$@"; }
   """;

  private record Server(Path root, String url, MartletProcess process) {}

  private static final String CONDITIONAL_WRITE =
      """
      curl -s -w '%{http_code}' --aws-sigv4 aws:amz:us-east-1:s3 -u "OPERATOR:$AWS_SECRET_ACCESS_KEY" \\
        -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' -H 'If-None-Match: *' -X PUT -d x "$url/photos/lock"
      """;

  @TempDir Path work;
  private List<Handbook.Block> blocks;
  private final Map<String, Server> sites = new HashMap<>();

  @AfterEach
  void stop() {
    sites.values().forEach(site -> site.process.close());
  }

  @BeforeEach
  void setUp() throws IOException {
    blocks = Handbook.read(MartletProcess.home().resolve("docs/run/second-site.md")).blocks();
    start("a", 1);
    start("b", 2);
    runChapter("Set it up");
  }

  @Test
  @Timeout(900)
  void theFirstSiteIsLostAndClientsComeBack() throws IOException {
    String before = versions("a");
    sites.get("a").process.close();
    assertThat(versions("b")).isEqualTo(before);
    runChapter("The first site is lost");

    start("a", 3);
    createBucket("a");
    runChapter("Fill a new first site");
    goBack();
  }

  @Test
  @Timeout(1500)
  void theFirstSiteIsAwayAndThenLosesVersionsAndBuckets() throws IOException {
    sites.get("a").process.close();
    runChapter("The first site is lost");
    start("a", 1);
    runChapter("If the first site was only away");
    assertThat(run("b", CONDITIONAL_WRITE)).contains("200");
    goBack();

    String before = versions("a");
    destroyVersions("a");
    runChapter("Versions were destroyed at the first site");
    runChapter("Go back");
    assertThat(List.of(versions("a"), versions("b"))).containsOnly(before);

    for (String site : List.of("a", "b")) {
      destroyVersions(site);
      run(site, "aws s3 rb s3://photos");
      createBucket(site);
      if (site.equals("a")) {
        run("b", chapter("Fill a new first site").getFirst().commands());
        runChapter("Go back");
      } else {
        runChapter("The bucket was deleted at the second site");
      }
      assertThat(List.of(versions("a"), versions("b"))).containsOnly(before);
    }
    replicatesAgain();
  }

  private void goBack() {
    runChapter("Go back");
    assertThat(versions("a")).isEqualTo(versions("b"));
    assertThat(run("a", "aws s3 ls s3://photos")).doesNotContain("dog.txt");
    replicatesAgain();
  }

  private void replicatesAgain() {
    String text = UUID.randomUUID().toString();
    run("a", "echo " + text + " | aws s3 cp - s3://photos/elk.txt; martlet mirror status --wait");
    assertThat(run("b", "aws s3 cp s3://photos/elk.txt -")).contains(text);
  }

  private void createBucket(String site) {
    run(site, blocks.getFirst().commands());
  }

  private void destroyVersions(String site) {
    run(
        site,
        """
        aws s3api list-object-versions --bucket photos --output json \\
          --query '{Objects: [Versions, DeleteMarkers][].{Key: Key, VersionId: VersionId}}' > all.json
        aws s3api delete-objects --bucket photos --delete file://all.json""");
    assertThat(versions(site)).doesNotContain(".txt");
  }

  private void start(String name, int number) throws IOException {
    Path root = Files.createDirectories(work.resolve(name + number));
    Files.writeString(root.resolve("other.secret"), SECRET);
    String host = "127.44." + ProcessHandle.current().pid() % 250 + "." + number;
    Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
    variables.putAll(MartletProcess.NO_RESERVE);
    variables.putAll(
        Map.of(
            "MARTLET_HOME",
            root.resolve("home").toString(),
            "MARTLET_ACCESS_KEY",
            "OPERATOR",
            "MARTLET_SECRET_KEY",
            SECRET));
    MartletProcess process =
        MartletProcess.start(
            variables,
            "serve",
            "--address=" + host,
            "--storage-port=" + PORT,
            "--port=" + (PORT + 4),
            "--console-port=" + (PORT + 5),
            Files.createDirectories(root.resolve("disk")).toString());
    sites.put(name, new Server(root, "http://" + host + ":" + (PORT + 4), process));
    process.await(Pattern.compile(" ready$"));
  }

  private List<Handbook.Block> chapter(String name) {
    List<Handbook.Block> own =
        blocks.stream().filter(block -> block.chapter().equals(name)).toList();
    assertThat(own).as(name).isNotEmpty();
    return own;
  }

  private void runChapter(String name) {
    for (Handbook.Block block : chapter(name)) {
      for (String site : block.machines()) {
        String printed = run(site, block.commands());
        assertThat(Handbook.missing(block.shown(), printed)).as(printed).isEmpty();
      }
    }
  }

  private String versions(String site) {
    return run(
        site,
        "aws s3api list-object-versions --bucket photos --output text --query '[Versions, DeleteMarkers][].[Key, VersionId, ETag, LastModified, IsLatest]'");
  }

  private String run(String name, String commands) {
    Server site = sites.get(name);
    String script =
        commands
            .replace("https://a.example.com", sites.get("a").url)
            .replace("https://b.example.com", sites.get("b").url);
    Finished done =
        MartletProcess.run(
            List.of(
                "bash", "-ec", SHELL + script, MartletProcess.home().toString(), site.url, SECRET),
            site.root);
    assertThat(done.exitCode()).as("%s%n%s", script, done.output()).isZero();
    return done.output();
  }
}
