package org.martlet.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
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

  @TempDir Path work;
  private final Map<String, Server> sites = new HashMap<>();

  @AfterEach
  void stop() {
    sites.values().forEach(site -> site.process.close());
  }

  @Test
  @Timeout(900)
  void theFirstSiteIsLostAndClientsComeBack() throws IOException {
    List<Handbook.Block> blocks =
        Handbook.read(MartletProcess.home().resolve("docs/run/second-site.md")).blocks();
    start("a", 1);
    start("b", 2);
    runChapter(blocks, "Set it up");
    String before = versions("a");

    sites.get("a").process.close();
    assertThat(versions("b")).isEqualTo(before);
    runChapter(blocks, "The first site is lost");

    start("a", 3);
    run("a", blocks.getFirst().commands());
    runChapter(blocks, "Fill a new first site");
    runChapter(blocks, "Go back");
    assertThat(versions("a")).isEqualTo(versions("b"));
    assertThat(run("a", "aws s3 ls s3://photos")).doesNotContain("dog.txt");
    run("a", "echo elk | aws s3 cp - s3://photos/elk.txt; martlet mirror status --wait");
    assertThat(run("b", "aws s3 cp s3://photos/elk.txt -")).contains("elk");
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
            Files.createDirectory(root.resolve("disk")).toString());
    sites.put(name, new Server(root, "http://" + host + ":" + (PORT + 4), process));
    process.await(Pattern.compile(" ready$"));
  }

  private void runChapter(List<Handbook.Block> blocks, String chapter) {
    List<Handbook.Block> own =
        blocks.stream().filter(block -> block.chapter().equals(chapter)).toList();
    assertThat(own).as(chapter).isNotEmpty();
    for (Handbook.Block block : own) {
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
