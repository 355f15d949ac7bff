package org.martlet.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.control.status.Problem.IMPORT_OPEN;
import static org.martlet.control.status.Problem.JOB_FAILED;
import static org.martlet.control.status.Problem.JOB_PAUSED;
import static org.martlet.control.status.Problem.KEY_UNAVAILABLE;
import static org.martlet.control.status.Problem.LEDGER_CONTRADICTED;
import static org.martlet.control.status.Problem.LISTINGS_IMPAIRED;
import static org.martlet.control.status.Problem.MIRROR_BEHIND;
import static org.martlet.control.status.Problem.MIRROR_BROKEN;
import static org.martlet.control.status.Problem.MIRROR_INCOMPLETE;
import static org.martlet.control.status.Problem.MIRROR_SOURCE_SILENT;
import static org.martlet.control.status.Problem.NOT_READY;
import static org.martlet.control.status.Problem.NO_MAJORITY;
import static org.martlet.control.status.Problem.NO_REPORT;
import static org.martlet.control.status.Problem.OTHER_GENERATION;
import static org.martlet.control.status.Problem.SERVICE_ERRORS;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.cli.status.JobsCommand;
import org.martlet.e2e.LocalMirror;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.sources.RealMartlet;
import org.martlet.e2e.upgrade.OldRelease;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Event;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;

/// The settings and the neighbours of one `martlet serve`.
@Tag("remedies")
class ServerRemediesIT extends RemedyCase {
  private MountedMachine machine;

  @Override
  void setUp() throws IOException {
    machine = site.newMachine(3);
    machine.serve(Map.of());
    site.storeFirstObjects();
    site.awaitHealth();
  }

  @Test
  @Cures(NOT_READY)
  void aServerSaysWhyItIsNotReady() throws IOException {
    Path file = Files.createFile(machine.root().resolve("disabled"));

    site.await(NOT_READY).says("GET /ready");
    assertThat(machine.paste("curl -s " + machine.url() + "/ready")).contains("DISABLED BY FILE");
    Files.delete(file);
  }

  @Test
  @Cures(NO_REPORT)
  void aServerThatDoesNotReportGetsMoreConnections() {
    // Enough for the first question of a survey, but not for the others, which come at once.
    machine.restart(
        Map.of(
            "MARTLET_OBJECT_SERVER__SERVER__MAX_CONNECTIONS", "3",
            "MARTLET_OBJECT_SERVER__SERVER__KEEP_ALIVE", "1 s"));

    site.await(NO_REPORT).says("too many connections", "look at");
    machine.restart();
  }

  @Test
  @Cures(LISTINGS_IMPAIRED)
  void aChangedDigestKeyIsSetBack() throws IOException {
    String right =
        machine.edit(
            "cluster.toml",
            text ->
                text.replaceFirst(
                    "digest_key = (.*)", "digest_key = \"one-that-came-later\"\nsealing_key = $1"));
    machine.restart();

    site.await(LISTINGS_IMPAIRED).says("set digest_key to the secret that was in force before");
    machine.edit("cluster.toml", text -> right);
    machine.restart();
  }

  @Test
  @Cures(NO_MAJORITY)
  void theMajorityIsBroughtBack() throws IOException {
    String strong = machine.edit("cluster.toml", text -> text.replace("strong", "available"));
    machine.restart();
    machine.close(machine.disk(2));
    machine.close(machine.disk(3));

    site.await(NO_MAJORITY).says("bring the nodes back, and wait for repair");
    machine.open(machine.disk(2));
    machine.open(machine.disk(3));

    site.awaitHealth();
    machine.edit("cluster.toml", text -> strong);
    machine.restart();
  }

  @Test
  @Cures(KEY_UNAVAILABLE)
  void aMistypedKeyFileIsCorrected() throws IOException {
    Path keys = machine.home().resolve("keys/master-keys");
    String sound = Files.readString(keys);
    Files.writeString(keys, sound + "a mistyped line\n");

    Warning warning = site.await(KEY_UNAVAILABLE).says("bring the key manager or the key back");
    Files.writeString(keys, sound);
    warning.runCommand();
  }

  @Test
  @Cures(JOB_PAUSED)
  void aPausedServiceIsResumed() {
    machine.call(new JobsCommand(), "pause", "unclaimed events");

    site.await(JOB_PAUSED).says("unclaimed events is paused").runCommand();
  }

  @Test
  @Cures(IMPORT_OPEN)
  void aForgottenImportIsFinished() throws IOException {
    site.client().createContainer("imported");
    Path secret = Files.writeString(machine.root().resolve("secret"), MountedMachine.SECRET);
    machine.paste(
        "martlet remote add old %s --access-key %s --secret-file %s"
            .formatted(machine.url(), MountedMachine.ACCESS_KEY, secret));
    machine.paste("martlet import run old --bucket imported --yes");
    machine.edit("cluster.toml", text -> text + "\n[health]\nimport_warning = \"1 s\"\n");

    site.await(IMPORT_OPEN).says("the import from old", "finish it").runCommand();
  }

  @Test
  @Cures(LEDGER_CONTRADICTED)
  void theImportOfAnEarlierReleaseIsRepeated() throws IOException {
    try (RealMartlet source = new RealMartlet(machine.root().resolve("source"), 1);
        S3Client s3 = source.s3()) {
      s3.createBucket(create -> create.bucket("films"));
      String id = s3.createMultipartUpload(begin -> begin.bucket("films").key("a")).uploadId();
      String etag =
          s3.uploadPart(
                  part -> part.bucket("films").key("a").uploadId(id).partNumber(1),
                  RequestBody.fromString("part"))
              .eTag();
      s3.completeMultipartUpload(
          end ->
              end.bucket("films")
                  .key("a")
                  .uploadId(id)
                  .multipartUpload(all -> all.parts(part -> part.partNumber(1).eTag(etag))));
      importAndUpgrade(source);
    }
  }

  private void importAndUpgrade(RealMartlet source) throws IOException {
    String run = "martlet import run earlier --bucket films --account main --yes";
    machine.install(OldRelease.of("c6388556"));
    machine.restart();
    machine.paste("martlet jobs pause part-remover");
    Path secret = Files.writeString(machine.root().resolve("secret"), RealMartlet.SECRET);
    machine.paste(
        "martlet remote add earlier %s --access-key %s --secret-file %s"
            .formatted(source.url(), RealMartlet.ACCESS_KEY, secret));
    machine.paste(run);
    machine.install(MartletProcess.home());
    machine.restart(Map.of("MARTLET_CLUSTER__ERASURE__GRACE", "3 s"));

    site.await(LEDGER_CONTRADICTED).says("/AUTH_main/films/a", "martlet import run", "restart");
    machine.paste(run);
    assertThat(machine.paste("martlet import finish earlier")).contains("1 object by bytes");
    machine.restart();
  }

  @Test
  @Cures({MIRROR_BROKEN, MIRROR_INCOMPLETE, MIRROR_SOURCE_SILENT, MIRROR_BEHIND})
  void aMirrorIsMended() throws IOException {
    try (var s3 =
        new Tenant(machine.url(), "main").s3(MountedMachine.ACCESS_KEY, MountedMachine.SECRET)) {
      LocalMirror.create(s3, "sent");
      machine.paste("martlet mirror break sent");
      site.client().post("/sent-copy", "X-Container-Meta-Quota-Bytes", "1");
      site.client().put("/sent/o", new byte[9]);
      site.await(MIRROR_BROKEN).runCommand();

      Warning stuck = site.await(MIRROR_BEHIND).says("is stuck", "such as o", "remove the cause");
      site.client().post("/sent-copy", "X-Container-Meta-Quota-Bytes", "99");
      stuck.runCommand();
      machine.paste("martlet mirror status sent --wait");
      assertThat(site.client().get("/sent-copy/o").body()).hasSize(9);

      String link =
          site.client()
              .put(
                  "/sent/link",
                  new byte[0],
                  "X-Symlink-Target",
                  "c/o",
                  "X-Symlink-Target-Account",
                  "AUTH_other")
              .headers()
              .firstValue("X-Object-Version-Id")
              .orElseThrow();
      Warning refused = site.await(MIRROR_INCOMPLETE).says("such as link", "Remove the cause");
      site.client().delete("/sent/link?version-id=" + link);
      refused.runCommand();
      site.awaitHealth();

      String before =
          machine.edit(
              "cluster.toml",
              text ->
                  text.replaceAll("\\[health]\n.*", "") + "\n[health]\nmirror_warning = \"1 s\"\n");
      site.await(MIRROR_SOURCE_SILENT).runCommand();
      machine.edit("cluster.toml", text -> before);

      s3.deleteBucketReplication(delete -> delete.bucket("sent"));
    }
  }

  @Test
  @Cures(JOB_FAILED)
  void aFailedJobIsStartedAgain() throws IOException {
    site.client().createContainer("plain");
    assertThat(site.client().put("/plain/o", new byte[1]).statusCode()).isEqualTo(201);
    Path keys = machine.home().resolve("keys/master-keys");
    String sound = Files.readString(keys);
    Files.writeString(keys, sound + "a mistyped line\n");
    Warning lost = site.await(KEY_UNAVAILABLE);
    machine.paste("martlet encryption encrypt --account main --bucket plain");

    Warning failed = site.await(JOB_FAILED).says("/main/plain", "Remove the cause");
    Files.writeString(keys, sound);
    lost.runCommand();
    failed.runCommand();

    machine.paste("martlet encryption encrypt --wait");
  }

  @Test
  @Cures(SERVICE_ERRORS)
  void aReceiverOfEventsIsMended() throws IOException {
    AtomicInteger answer = new AtomicInteger(500);
    HttpServer receiver = standIn(answer);
    try (S3Client s3 = s3()) {
      String without =
          machine.edit(
              "cluster.toml",
              text ->
                  text
                      + "\n[[event_receiver]]\nname = \"audit\"\nurl = \"http://%s:%d/\"\n"
                          .formatted(machine.address(), receiver.getAddress().getPort()));
      machine.restart();
      site.client().createContainer("watched");
      QueueConfiguration queue =
          QueueConfiguration.builder()
              .queueArn("arn:martlet:sqs::audit:webhook")
              .events(Event.S3_OBJECT_CREATED)
              .build();
      s3.putBucketNotificationConfiguration(
          put ->
              put.bucket("watched").notificationConfiguration(c -> c.queueConfigurations(queue)));
      site.client().put("/watched/new", new byte[1]);

      site.await(SERVICE_ERRORS).says("500", "look at what the error names");
      answer.set(200);

      site.awaitHealth();
      machine.edit("cluster.toml", text -> without);
      machine.restart();
    } finally {
      receiver.stop(0);
    }
  }

  private S3Client s3() {
    return S3Client.builder()
        .endpointOverride(URI.create(machine.url()))
        .forcePathStyle(true)
        .region(Region.US_EAST_1)
        .credentialsProvider(
            StaticCredentialsProvider.create(
                AwsBasicCredentials.create(MountedMachine.ACCESS_KEY, MountedMachine.SECRET)))
        .build();
  }

  /// A web server that answers everything with one status.
  private HttpServer standIn(AtomicInteger status) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(machine.address(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(status.get(), -1);
          exchange.close();
        });
    server.start();
    return server;
  }

  /// A proxy of an earlier generation refuses the signature, and names no generation.
  @Test
  @Cures(OTHER_GENERATION)
  void aProxyOfAnotherGenerationIsUpgraded() throws IOException {
    HttpServer old = standIn(new AtomicInteger(401));
    int port = old.getAddress().getPort();
    String alone;
    try {
      String line = "proxies = [\"http://%s:%d\"]\n".formatted(machine.address(), port);
      alone =
          machine.edit("cluster.toml", text -> text.replace("[cluster]\n", "[cluster]\n" + line));

      site.await(OTHER_GENERATION).says("install the same release");
    } finally {
      old.stop(0);
    }
    Map<String, String> ports =
        Map.of(
            "MARTLET_PROXY_SERVER__LISTEN__BIND_PORT", Integer.toString(port),
            "MARTLET_PROXY_SERVER__METRICS__BIND_PORT",
                Integer.toString(MountedMachine.STORAGE_PORT + 6));
    String file = machine.etc().resolve("proxy-server.toml").toString();
    try (var proxy = MartletProcess.start(ports, "proxy-server", file)) {
      proxy.await(Pattern.compile(" ready$"));
      site.awaitHealth();
    }
    machine.edit("cluster.toml", text -> alone);
  }
}
