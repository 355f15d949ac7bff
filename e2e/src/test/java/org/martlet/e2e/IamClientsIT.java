package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.machine.Machine;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;
import software.amazon.awssdk.services.sts.StsClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Real `aws`, OpenTofu, `mc` and `martlet` administer at one proxy, and another must follow at
/// once.
@Tag("iam")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class IamClientsIT {
  private static final Path CLIENTS =
      Path.of(System.getProperty("user.home"), ".cache/martlet-clients");
  private static final String FULL_ACCESS = "arn:aws:iam::aws:policy/AmazonS3FullAccess";

  private Path work;
  private Tenant tenant;
  private String other;
  private AwsCredentials admin;

  @BeforeAll
  void start(@TempDir Path directory, Tenant given, Machine second) throws IOException {
    work = directory;
    tenant = given;
    other = second.url();
    byte[] made =
        tenant
            .client()
            .at(tenant.url())
            .send("POST", "/api/v1/keys", BodyPublishers.ofString("{\"admin\": true}"))
            .body();
    admin = key(JsonMapper.shared().readTree(made), "access_key_id", "secret_access_key");
  }

  /// Each command starts the provider several times, and that takes a busy machine a minute.
  @Test
  @Timeout(1200)
  void openTofuAppliesPlansNothingChangesAndDestroys() throws IOException {
    Tofu.prepare(work, "/iam/main.tf");
    tofu("init -plugin-dir=plugins");
    tofu("apply -auto-approve -var changed=false");
    tofu("plan -detailed-exitcode -var changed=false");
    JsonNode keys = json(tofu("output -json keys"));
    AwsCredentials app = key(keys.path("app"), "id", "secret");
    AwsCredentials viewer = key(keys.path("viewer"), "id", "secret");
    assertThat(writable(app)).containsExactly("first", "group", "in line+", "by-arn");
    assertThat(writable(viewer)).isEmpty();
    assertThat(reads(viewer, "data", "first")).isTrue();
    assertThat(reads(viewer, "data", "by-arn")).isFalse();

    tofu("apply -auto-approve -var changed=true");
    tofu("plan -detailed-exitcode -var changed=true");
    assertThat(writable(app)).containsExactly("second", "in line+", "by-arn");
    assertThat(reads(viewer, "data", "first")).isFalse();

    // Only force_destroy removes these.
    aws("create-access-key --user-name app");
    aws("attach-user-policy --user-name app --policy-arn " + FULL_ACCESS);
    tofu("destroy -auto-approve -var changed=true");
    assertThat(aws("list-users --page-size 1").findValuesAsString("UserName"))
        .doesNotContain("app", "viewer@example.com");
    assertThat(aws("list-groups").findValuesAsString("GroupName"))
        .doesNotContain("writers", "viewers");
    assertThat(
            aws("list-policies --scope Local --policy-usage-filter PermissionsPolicy")
                .findValuesAsString("PolicyName"))
        .doesNotContain("write");
  }

  private List<String> writable(AwsCredentials key) {
    return Stream.of("first", "second", "group", "in line+", "by-arn")
        .filter(name -> writes(key, "data", name))
        .toList();
  }

  @Test
  void whatOneApiMakesTheSecondChangesAndTheThirdReads() {
    aws("create-user --user-name ann");
    mc("policy attach m readonly --user ann");
    mc("group add m staff ann");
    assertThat(martlet("policies list --json").lines())
        .anyMatch(line -> line.contains("readonly") && line.contains(login("ann")));
    assertThat(aws("get-group --group-name staff").findValuesAsString("UserName"))
        .containsExactly("ann");

    martlet("users create " + login("bob"));
    aws("add-user-to-group --group-name staff --user-name bob");
    aws("attach-user-policy --user-name bob --policy-arn " + FULL_ACCESS);
    assertThat(mc("user info m bob")).contains("staff", "readwrite");

    mc("user add m carol a-password");
    martlet("policies attach readwrite --user " + login("carol"));
    assertThat(aws("list-attached-user-policies --user-name carol").findValuesAsString("PolicyArn"))
        .containsExactly(FULL_ACCESS);
    remove("ann", "bob", "carol");
  }

  private String login(String user) {
    return tenant.account() + ":" + user;
  }

  /// OpenTofu's exclusive attachment would detach the policy from them.
  private void remove(String... users) {
    Stream.of(users).forEach(user -> mc("user rm m " + user));
  }

  @Test
  void disablingStopsEveryCredentialAtTheOtherProxy() throws Exception {
    tenant.client().createContainer("seam");
    mc("user add m dora a-password");
    aws("attach-user-policy --user-name dora --policy-arn " + FULL_ACCESS);
    AwsCredentials key =
        key(aws("create-access-key --user-name dora"), "AccessKeyId", "SecretAccessKey");
    assertThat(writes(key, "seam", "o")).isTrue();
    AwsCredentials temporary = temporary(key);
    URI url = presigned(key);
    SwiftClient token =
        SwiftClient.login(tenant.url(), login("dora"), "a-password").at(other + tenant.path());
    try (HttpClient http = HttpClient.newHttpClient()) {
      Callable<Set<String>> working =
          () ->
              Maps.filterValues(
                      Map.of(
                          "password",
                              reads(AwsBasicCredentials.create("dora", "a-password"), "seam", "o"),
                          "token", token.get("/seam/o").statusCode() == 200,
                          "key", reads(key, "seam", "o"),
                          "temporary", reads(temporary, "seam", "o"),
                          "url",
                              http.send(
                                          HttpRequest.newBuilder(url).build(),
                                          BodyHandlers.discarding())
                                      .statusCode()
                                  == 200),
                      works -> works)
                  .keySet();
      assertThat(working.call()).hasSize(5);
      mc("user disable m dora");
      assertThat(working.call()).isEmpty();
      martlet("users enable " + login("dora"));
      assertThat(working.call()).hasSize(5);
      aws(
          "update-access-key --user-name dora --status Inactive --access-key-id "
              + key.accessKeyId());
      assertThat(working.call()).containsOnly("password", "token");
    }
    remove("dora");
  }

  private AwsCredentials temporary(AwsCredentials key) {
    try (StsClient sts =
        StsClient.builder()
            .endpointOverride(URI.create(tenant.url()))
            .region(Region.US_EAST_1)
            .credentialsProvider(() -> key)
            .build()) {
      var made = sts.getSessionToken().credentials();
      return AwsSessionCredentials.create(
          made.accessKeyId(), made.secretAccessKey(), made.sessionToken());
    }
  }

  private URI presigned(AwsCredentials key) throws URISyntaxException {
    try (S3Presigner signer =
        S3Presigner.builder()
            .endpointOverride(URI.create(other))
            .region(Region.US_EAST_1)
            .credentialsProvider(() -> key)
            .build()) {
      return signer
          .presignGetObject(
              get ->
                  get.signatureDuration(Duration.ofHours(1))
                      .getObjectRequest(object -> object.bucket("seam").key("o")))
          .url()
          .toURI();
    }
  }

  private String mc(String arguments) {
    Path mc = CLIENTS.resolve("programs/bin/mc");
    assumeTrue(Files.exists(mc), "mc is not there (.ci/run installs it)");
    return run(mc.toString(), "--json admin " + arguments);
  }

  private boolean writes(AwsCredentials key, String bucket, String name) {
    return may(
        key, s3 -> s3.putObject(put -> put.bucket(bucket).key(name), RequestBody.fromString("a")));
  }

  private boolean reads(AwsCredentials key, String bucket, String name) {
    return may(key, s3 -> s3.getObjectAsBytes(get -> get.bucket(bucket).key(name)));
  }

  private boolean may(AwsCredentials key, Consumer<S3Client> call) {
    try (S3Client s3 =
        new Tenant(other, tenant.account())
            .s3Builder("-", "-")
            .credentialsProvider(() -> key)
            .build()) {
      call.accept(s3);
      return true;
    } catch (S3Exception refused) {
      assertThat(refused.awsErrorDetails().errorCode())
          .isIn("AccessDenied", "InvalidAccessKeyId", "InvalidToken");
      return false;
    }
  }

  private static AwsCredentials key(JsonNode made, String id, String secret) {
    return AwsBasicCredentials.create(
        made.findValue(id).asString(), made.findValue(secret).asString());
  }

  private static JsonNode json(String text) {
    return JsonMapper.shared().readTree(text);
  }

  private JsonNode aws(String arguments) {
    return json(run("aws", "--endpoint-url " + tenant.url() + " --output json iam " + arguments));
  }

  private String tofu(String arguments) {
    return run(Tofu.PROGRAM, arguments);
  }

  private String martlet(String arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "ST_AUTH=" + tenant.url() + "/auth/v1.0",
                "ST_USER=" + tenant.owner(),
                "ST_KEY=" + Tenant.KEY,
                MartletProcess.home().resolve("martlet").toString()));
    command.addAll(List.of(arguments.split(" ")));
    return succeeded(MartletProcess.run(command, work));
  }

  private String run(String program, String arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "-i",
                "PATH=" + System.getenv("PATH"),
                "HOME=" + work,
                "AWS_ACCESS_KEY_ID=" + admin.accessKeyId(),
                "AWS_SECRET_ACCESS_KEY=" + admin.secretAccessKey(),
                "AWS_DEFAULT_REGION=us-east-1",
                "AWS_ENDPOINT_URL=" + tenant.url(),
                "AWS_EC2_METADATA_DISABLED=true",
                "MC_HOST_m="
                    + tenant
                        .url()
                        .replace(
                            "//", "//" + admin.accessKeyId() + ":" + admin.secretAccessKey() + "@"),
                "GOGC=400",
                "TF_CLI_ARGS=-no-color",
                "TF_VAR_url=" + tenant.url(),
                program));
    command.addAll(List.of(arguments.split(" ")));
    return succeeded(MartletProcess.run(command, work));
  }

  private static String succeeded(MartletProcess.Finished finished) {
    assertThat(finished.exitCode()).as("it printed:%n%s", finished.output()).isZero();
    return finished.output();
  }
}
