package org.martlet.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Streams;
import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.UpMachine;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Sets up a real MinIO, imports its archives, and sends the same requests to both servers.
@Tag("migration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealMinioIT {
  private static final String ALL = "{'Effect': 'Allow', 'Action': 's3:*', 'Resource': '@*'}, ";

  /// Each is attached to a user of the same name. MinIO cannot export one with `NotAction`.
  private static final Map<String, String> POLICIES =
      Map.of(
          "bucketful",
          "{'Effect': 'Allow', 'Action': 's3:*', 'Resource': ['@docs', '@docs/*']}",
          "application",
          "{'Effect': 'Allow', 'Action': ['s3:GetObject', 's3:PutObject', 's3:DeleteObject',"
              + " 's3:ListBucket'], 'Resource': '@docs/*'}",
          "home",
          "{'Effect': 'Allow', 'Action': 's3:GetObject', 'Resource': '@docs/${aws:userid}/*'},"
              + " {'Effect': 'Allow', 'Action': 's3:ListBucket', 'Resource': '@docs',"
              + " 'Condition': {'StringLike': {'s3:prefix': 'pub/*'}}}",
          "noobjects",
          ALL + "{'Effect': 'Deny', 'Action': 's3:*Object', 'Resource': '@docs/private/*'}",
          "nolisting",
          ALL + "{'Effect': 'Deny', 'Action': 's3:ListBucket', 'Resource': '@docs/'}",
          "versions",
          "{'Effect': 'Allow', 'Action': ['s3:GetObjectVersion', 's3:DeleteObjectVersion',"
              + " 's3:ListBucketVersions', 's3:PutLifecycleConfiguration'], 'Resource': '@*'}",
          "grouped",
          "{'Effect': 'Allow', 'Action': 's3:GetObject', 'Resource': '@*',"
              + " 'Condition': {'ForAnyValue:StringLike': {'aws:groups': '*'}}}",
          "typed",
          "{'Effect': 'Allow', 'Action': 's3:GetObject', 'Resource': '@*',"
              + " 'Condition': {'StringEquals': {'aws:principaltype': 'User'}}}");

  private final Closer closer = Closer.create();
  private final LocalDate expiry = LocalDate.now(ZoneOffset.UTC).plusDays(100);

  /// By access key, the names under which the import may announce what it loses.
  private final Multimap<String, String> subjects = LinkedHashMultimap.create();

  private Minio minio;
  private Operator operator;
  private Clients there;
  private Clients here;
  private String[] arguments;
  private String dryRun;
  private String usersAfterDryRun;
  private String printed;

  @BeforeAll
  void migrate(@TempDir Path work) throws Exception {
    minio = new Minio(work);
    closer.register(minio::close);
    try (ExecutorService beside = Executors.newSingleThreadExecutor()) {
      Future<Operator> started = beside.submit(() -> startMartlet(work));
      minio.connect();
      makePeople();
      makeBuckets();
      operator = started.get();
    }
    there = new Clients(minio.url());
    closer.register(there::close);
    here = new Clients(operator.cluster().url());
    closer.register(here::close);

    minio.mc("admin cluster iam export old");
    minio.mc("admin cluster bucket export old");
    operator.users("create", "main:admin", "--operator");
    List<String> words =
        new ArrayList<>(
            List.of(
                work.resolve("old-iam-info.zip").toString(),
                work.resolve("old-bucket-metadata.zip").toString(),
                "--account=main",
                "--root=" + Minio.ROOT));
    arguments = words.toArray(String[]::new);
    words.add("--dry-run");
    dryRun = operator.imports(words.toArray(String[]::new));
    usersAfterDryRun = operator.users("list", "main");
    printed = operator.imports(arguments);
  }

  @AfterAll
  void stop() throws IOException {
    closer.close();
  }

  private Operator startMartlet(Path work) throws IOException {
    UpMachine cluster = UpMachine.up(work.resolve("data"));
    closer.register(cluster::close);
    cluster.kill();
    Files.writeString(
        cluster.home().resolve("etc/cluster.toml"),
        "\n[[event_receiver]]\nname = 'audit'\nurl = '%s/healthcheck'\n".formatted(cluster.url()),
        StandardOpenOption.APPEND);
    cluster.start();
    return new Operator(cluster);
  }

  private void user(String name, String... policies) {
    minio.mc("admin user add old " + name + " " + Clients.secretOf(name));
    subjects.putAll(name, List.of("key " + name, "user main:" + name));
    for (String policy : policies) {
      minio.mc("admin policy attach old " + policy + " --user " + name);
      subjects.put(name, "policy " + policy);
    }
  }

  private void serviceAccount(String id, String parent, String options) {
    minio.mc(
        "admin user svcacct add old %s --access-key %s --secret-key %s %s"
            .formatted(parent, id, Clients.secretOf(id), options));
    subjects.putAll(id, List.copyOf(subjects.get(parent)));
    subjects.put(id, "key " + id);
  }

  private void makePeople() throws IOException {
    for (Map.Entry<String, String> policy : POLICIES.entrySet()) {
      minio.document(policy.getKey(), policy.getValue());
      minio.mc("admin policy create old %s %1$s.json".formatted(policy.getKey()));
      user(policy.getKey(), policy.getKey());
    }
    user("viewer", "readonly");
    user("admin", "consoleAdmin");
    user("former", "readwrite");
    user("member");
    user("paused", "readwrite");
    user("nothing");
    minio.mc("admin group add old staff member grouped");
    minio.mc("admin policy attach old application --group staff");
    minio.mc("admin group add old .admin nothing");
    minio.mc("admin group add old AUTH_main nothing");
    minio.mc("admin group add old gone paused");
    subjects.put("member", "policy application");
    subjects.put("grouped", "policy application");

    serviceAccount("of-viewer", "viewer", "--policy bucketful.json");
    serviceAccount("of-former", "former", "");
    serviceAccount("of-member", "member", "--name backup --expiry " + expiry + "T12:00:00Z");
    serviceAccount("of-paused", "paused", "");
    serviceAccount("of-admin", "admin", "--policy noobjects.json");
    serviceAccount("of-typed", "typed", "");
    serviceAccount("turned-off", "admin", "");
    serviceAccount("of-root", Minio.ROOT, "");
    serviceAccount("limited-root", Minio.ROOT, "--policy application.json");
    minio.mc("admin user svcacct disable old turned-off");
    minio.mc("admin user disable old former");
    minio.mc("admin group disable old gone");
    subjects.putAll(Clients.NOBODY, List.of("bucket docs", "bucket drop"));
  }

  private void makeBuckets() throws IOException {
    minio.document(
        "docs",
        "{'Effect': 'Allow', 'Principal': '*', 'Action': 's3:GetObject', 'Resource': '@docs/*'},"
            + " {'Effect': 'Deny', 'Principal': '*', 'Action': 's3:GetObject',"
            + " 'Resource': '@docs/private/*'},"
            + " {'Effect': 'Allow', 'Principal': {'AWS': 'main:nothing'}, 'Action': 's3:*',"
            + " 'Resource': ['@docs', '@docs/*']}");
    for (String line :
        List.of(
            "mb old/docs old/drop old/scratch old/rules",
            "mb --with-lock old/vault",
            "version enable old/docs",
            "anonymous set-json docs.json old/docs",
            "anonymous set public old/drop",
            "retention set --default governance 30d old/vault",
            "encrypt set sse-kms payroll old/vault",
            "version enable old/rules --excluded-prefixes tmp/",
            "tag set old/rules team=blue",
            "quota set old/rules --size 1KiB",
            "ilm rule add old/rules --expire-days 30 --prefix logs/ --tags old=yes",
            "ilm rule add old/rules --noncurrent-expire-newer 3",
            "event add old/rules arn:minio:sqs::AUDIT:webhook --event put,get --suffix +.jpg")) {
      minio.mc(line);
    }
  }

  @Test
  void nothingIsAllowedOnlyHereAndWhatIsDeniedOnlyHereWasAnnounced() throws Exception {
    List<Probe> atMinio = Probe.all(there.of("of-root"));
    List<Probe> atMartlet = Probe.all(here.of("of-root"));
    List<String> faults = Collections.synchronizedList(new ArrayList<>());
    List<Callable<List<Outcome>>> tasks = new ArrayList<>();
    for (String id : subjects.keySet()) {
      tasks.add(
          () ->
              Streams.zip(
                      atMinio.stream(),
                      atMartlet.stream(),
                      (old, probe) ->
                          new Outcome(
                              id,
                              probe,
                              allows(there, id, old, faults),
                              allows(here, id, probe, faults)))
                  .toList());
    }
    List<Outcome> all = new ArrayList<>();
    // Changes of a bucket's settings wait for its lease.
    try (ExecutorService senders = Executors.newFixedThreadPool(6)) {
      for (Future<List<Outcome>> some : senders.invokeAll(tasks)) {
        all.addAll(some.get());
      }
    }

    List<Outcome> allowed = all.stream().filter(Outcome::there).toList();
    List<Outcome> lost = allowed.stream().filter(one -> !one.here).toList();
    all.stream()
        .filter(one -> one.here && !one.there)
        .forEach(one -> faults.add("allowed only here: " + one));
    lost.stream()
        .filter(one -> !isAnnounced(one.id, one.probe))
        .forEach(one -> faults.add("denied only here, without a word: " + one));
    assertThat(String.join("\n", faults)).isEmpty();
    assertThat(allowed).hasSizeBetween(all.size() / 6, all.size() * 5 / 6);
    assertThat(lost).hasSizeLessThan(allowed.size() / 5);
  }

  /// Whether each server allows a request.
  private record Outcome(String id, Probe probe, boolean there, boolean here) {}

  private static boolean allows(Clients server, String id, Probe probe, List<String> faults) {
    try {
      return server.allows(id, probe.request());
    } catch (S3Exception e) {
      faults.add("neither allowed nor denied: " + id + ": " + probe + ": " + e.getMessage());
      return false;
    }
  }

  private boolean isAnnounced(String id, Probe probe) {
    String words =
        probe.action().endsWith("BucketPolicy")
            ? "bucket policies"
            : "s3:" + probe.action() + "\\b";
    return dryRun
        .lines()
        .filter(
            line ->
                subjects.get(id).stream().anyMatch(one -> line.contains("warning: " + one + ":"))
                    || line.contains("warning: bucket " + probe.on() + ":"))
        .anyMatch(line -> line.matches(".*(" + words + "|it is left out).*"));
  }

  @Test
  void aDryRunShowsTheSameAndChangesNothing() {
    assertThat(dryRun.replace("to make; none was made", "made")).isEqualTo(printed);
    assertThat(usersAfterDryRun).contains("main:admin").doesNotContain("viewer");
    assertThat(operator.imports(arguments))
        .endsWith("Nothing to change.\n")
        .doesNotContain("differs");
  }

  @Test
  void ofMiniosOwnPoliciesOnlyThoseThatSomebodyHasAreMentioned() {
    assertThat(printed)
        .contains("+ policy minio-readonly")
        .doesNotContain("diagnostics", "writeonly");
  }

  @Test
  void usersLogInAndKeysKeepTheirExpiry() throws IOException {
    SwiftClient member =
        SwiftClient.login(operator.cluster().url(), "main:member", Clients.secretOf("member"));
    assertThat(member.put("/docs/by-swift", new byte[1]).statusCode()).isEqualTo(201);
    assertThat(operator.keys("list", "main:member", "--json"))
        .contains("\"expires\":\"" + expiry + "T12:00:00Z", "\"description\":\"backup\"");
    assertThat(printed).contains("+ user main:minio-admin (MinIO's admin, with consoleAdmin)");
  }

  @Test
  void bucketsHaveTheirSettings() {
    S3Client s3 = here.of("of-root");
    s3.putObject(r -> r.bucket("vault").key("a"), RequestBody.fromString("a"));
    assertThat(s3.headObject(r -> r.bucket("vault").key("a")))
        .returns("GOVERNANCE", head -> head.objectLockModeAsString())
        .returns("aws:kms", head -> head.serverSideEncryptionAsString())
        .matches(
            head ->
                head.objectLockRetainUntilDate().isAfter(Instant.now().plusSeconds(29 * 86_400)));
    assertThat(s3.getBucketVersioning(r -> r.bucket("rules")).status())
        .isEqualTo(BucketVersioningStatus.ENABLED);
    assertThat(s3.getBucketTagging(r -> r.bucket("rules")).tagSet())
        .isEqualTo(there.of("of-root").getBucketTagging(r -> r.bucket("rules")).tagSet());
    List<LifecycleRule> rules = s3.getBucketLifecycleConfiguration(r -> r.bucket("rules")).rules();
    assertThat(rules.getFirst().filter().and().prefix()).isEqualTo("logs/");
    assertThat(rules.getLast().noncurrentVersionExpiration().newerNoncurrentVersions())
        .isEqualTo(3);
    assertThat(s3.getBucketNotificationConfiguration(r -> r.bucket("rules")).queueConfigurations())
        .singleElement()
        .returns("arn:martlet:sqs::audit:webhook", queue -> queue.queueArn())
        .returns(List.of("s3:ObjectCreated:*"), queue -> queue.eventsAsStrings())
        .returns("%2B.jpg", queue -> queue.filter().key().filterRules().getFirst().value());
    assertThatThrownBy(
            () ->
                s3.putObject(
                    r -> r.bucket("rules").key("a"), RequestBody.fromBytes(new byte[1025])))
        .hasMessageContaining("quota");
    assertThat(printed)
        .contains(
            "in place of payroll", "no prefixes or folders are excluded", "s3:ObjectAccessed:*");
  }
}
