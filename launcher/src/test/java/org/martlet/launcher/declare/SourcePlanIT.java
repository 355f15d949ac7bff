package org.martlet.launcher.declare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.cli.declare.Account;
import org.martlet.cli.declare.Buckets;
import org.martlet.cli.declare.Setting.Target;
import org.martlet.cli.declare.SourcePlan;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.remote.RemoteRequests;
import org.martlet.remote.RemoteAccess;
import picocli.CommandLine;

/// Plans imports from one machine to another, by both APIs.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SourcePlanIT {
  private static final String PASSWORD = "a-long-enough-password";
  private static final String READ = "X-Container-Read";
  private static final String PUBLIC = ".r:*,.rlistings";
  private static final String KEY = "X-Account-Meta-Temp-URL-Key";

  private AppliedMachine source;
  private AppliedMachine machine;
  private Account there;
  private Account here;

  @BeforeAll
  void start(@TempDir Path one, @TempDir Path other) throws Exception {
    source = new AppliedMachine(one);
    machine = new AppliedMachine(other);
    source.api.createUser("shop:owner", List.of(".admin"), Optional.of(PASSWORD));
    var key = source.api.createKey("shop:owner", "");
    String url = "http://" + source.api.proxy().host();
    machine.api.call(
        RemoteRequests.ADD,
        new RemoteRequests.Adding("s3", false, false),
        RemoteAccess.s3(url, key.id(), key.secret()));
    machine.api.call(
        RemoteRequests.ADD,
        new RemoteRequests.Adding("swift", false, false),
        RemoteAccess.tempAuth(url, "shop:owner", PASSWORD));
    there = new Account(source.api, "shop");
    here = new Account(machine.api, "new");
  }

  @AfterAll
  void stop() {
    machine.close();
    source.close();
  }

  private SourcePlan plan(String remote, String options) throws Refused {
    return SourcePlan.read(
        machine.api,
        remote,
        CommandLine.populateCommand(new SourcePlan.Options(), options.split(" ")));
  }

  private static String run(SourcePlan plan) throws Refused {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    plan.show(false, out, out);
    plan.carryOut(out);
    return text.toString();
  }

  private static void send(Account account, String method, String path, String... headers)
      throws Refused {
    UserApi.body(account.swift(method, path, Headers.of(headers)));
  }

  private static Optional<String> header(Account account, String path, String name) throws Refused {
    return Target.find("", account, path).head().orElseThrow().firstValue(name);
  }

  @Test
  void settingsArriveOnceAndChangesMadeHereStay() throws Exception {
    Map<String, String> documents =
        Map.of(
            "versioning",
                "<VersioningConfiguration><Status>Suspended</Status></VersioningConfiguration>",
            "tagging",
                "<Tagging><TagSet><Tag><Key>team</Key><Value>blü</Value></Tag></TagSet></Tagging>",
            "cors",
                "<CORSConfiguration><CORSRule><AllowedMethod>GET</AllowedMethod><AllowedOrigin>*</AllowedOrigin></CORSRule></CORSConfiguration>",
            "website",
                "<WebsiteConfiguration><IndexDocument><Suffix>i.html</Suffix></IndexDocument></WebsiteConfiguration>",
            "ownershipControls",
                "<OwnershipControls><Rule><ObjectOwnership>BucketOwnerEnforced</ObjectOwnership></Rule></OwnershipControls>",
            "publicAccessBlock",
                "<PublicAccessBlockConfiguration><BlockPublicAcls>true</BlockPublicAcls></PublicAccessBlockConfiguration>",
            "policy",
                "{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Principal':'*','Action':'s3:GetObject','Resource':'arn:aws:s3:::site/*'}]}"
                    .replace('\'', '"'));
    send(there, "PUT", "/site");
    Target old = Target.find("", there, "/site");
    for (var document : documents.entrySet()) {
      old.store(document.getKey(), document.getValue());
    }
    String options = "--account new --bucket site";
    SourcePlan plan = plan("s3", options);
    Target copy = Target.find("", here, "/site");
    assertThat(copy.head()).isEmpty();
    assertThat(plan.buckets()).containsExactly(new SourcePlan.Pair("", "site", "AUTH_new", "site"));

    assertThat(run(plan))
        .contains("+ bucket site", "policy: it gives rights to everybody")
        .doesNotContain("is left out");
    for (String name : documents.keySet()) {
      assertThat(copy.document(name)).isEqualTo(old.document(name));
    }
    assertThat(run(plan("s3", options)))
        .contains("No settings to change.")
        .doesNotContain("differs");

    copy.store("policy", "");
    copy.store("tagging", documents.get("tagging").replace("team", "crew"));
    assertThat(run(plan("s3", options)))
        .contains(
            "No settings to change.", "tags: it differs from the source", "policy: it was removed");
  }

  @Test
  void objectsThatAreHereAreNeverPublished() throws Exception {
    send(there, "POST", "", KEY, "hidden");
    send(there, "PUT", "/mine", READ, PUBLIC, "X-Container-Meta-Topic", "cats");
    send(here, "PUT", "/mine");
    String options = "--account new --bucket mine";
    SourcePlan whileEmpty = plan("s3", options);
    send(here, "PUT", "/mine/private");

    assertThatThrownBy(() -> run(whileEmpty)).hasMessageContaining("since the plan was made");
    for (String remote : List.of("s3", "swift")) {
      assertThatThrownBy(() -> plan(remote, options)).hasMessageContaining("its own objects");
      assertThat(run(plan(remote, options + " --adopt-buckets")))
          .contains("x-container-read: it is left out");
    }
    assertThat(machine.anonymous("/v1/AUTH_new/mine/private")).isEqualTo(401);
    assertThat(header(here, "", KEY)).isEmpty();
    assertThat(header(here, "/mine", "X-Container-Meta-Topic")).contains("cats");
  }

  @Test
  void aPublicOrAForeignBucketGetsNothingUnasked() throws Exception {
    send(there, "PUT", "/private");
    send(here, "PUT", "/private", READ, PUBLIC);
    send(there, "PUT", "/taken");
    Buckets.ensure(machine.api, "stranger", List.of("taken"));
    String options = "--account new --bucket private --bucket taken";

    assertThatThrownBy(() -> plan("s3", options))
        .hasMessageContainingAll(
            "nothing was changed", "its own x-container-read", "taken: another account");
    assertThat(run(plan("s3", options + " --skip-bucket taken --adopt-buckets")))
        .contains("also applies to the imported objects: x-container-read", "buckets: private\n");
  }

  @Test
  void anAccountOfSwiftKeepsItsNameAndKeys() throws Exception {
    send(there, "POST", "", KEY, "hidden");
    send(there, "PUT", "/Old_Papers");
    send(there, "PUT", "/papers", READ, "other:ann", "X-History-Location", "Old_Papers");

    assertThat(run(plan("swift", "--bucket papers")))
        .contains("lacks the container Old_Papers", "whoever is called other:ann here")
        .doesNotContain("hidden");
    run(plan("swift", "--bucket papers --bucket Old_Papers"));

    Account shop = new Account(machine.api, "shop");
    assertThat(header(shop, "", KEY)).contains("hidden");
    assertThat(header(shop, "/papers", READ)).contains("other:ann");
    assertThat(header(shop, "/papers", "X-History-Location")).contains("Old_Papers");
  }

  @ParameterizedTest
  @CsvSource({"s3, ignored-by-s3", "swift, ignored-by-swift"})
  void anAclThatTheSourceIgnoresOpensNothing(String remote, String bucket) throws Exception {
    send(there, "PUT", "/" + bucket, READ, PUBLIC + ",other:ann");
    send(there, "PUT", "/" + bucket + "/o");
    Target.find("", there, "/" + bucket)
        .store(
            "publicAccessBlock",
            "<PublicAccessBlockConfiguration><IgnorePublicAcls>true</IgnorePublicAcls></PublicAccessBlockConfiguration>");

    run(plan(remote, "--account new --bucket " + bucket));

    assertThat(header(here, "/" + bucket, READ).orElse("")).doesNotContain(".r");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"s3 | listed | .s3:.r:*", "swift | shown | .r:*,.rlistings"})
  void anAclThatIsInForceArrives(String remote, String bucket, String acl) throws Exception {
    send(there, "PUT", "/" + bucket, READ, acl);
    send(there, "PUT", "/" + bucket + "/o");

    run(plan(remote, "--account new --bucket " + bucket));

    assertThat(header(here, "/" + bucket, READ)).contains(acl);
  }

  /// Every bucket has a public policy, a public ACL and one object. A guard that no setting shows
  /// keeps strangers from all but the bucket `open`, and from the objects of `names`.
  private void respondAsAmazon(HttpExchange exchange) throws IOException {
    String[] path = exchange.getRequestURI().getPath().split("/");
    String bucket = path.length > 1 ? path[1] : "";
    String query = String.valueOf(exchange.getRequestURI().getQuery()).split("[=&]")[0];
    String grant =
        "<Grant><Grantee><URI>http://acs.amazonaws.com/groups/global/AllUsers</URI></Grantee><Permission>READ</Permission></Grant>";
    String body =
        switch (bucket.isEmpty() ? "buckets" : query) {
          case "buckets" ->
              "<ListAllMyBucketsResult><Buckets><Bucket><Name>guarded</Name></Bucket><Bucket><Name>names</Name></Bucket><Bucket><Name>open</Name></Bucket></Buckets></ListAllMyBucketsResult>";
          case "acl" ->
              "<AccessControlPolicy><Owner><ID>me</ID></Owner><AccessControlList>%s</AccessControlList></AccessControlPolicy>"
                  .formatted(path.length > 2 ? "" : grant);
          case "policy" ->
              """
              {"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":"*",
               "Action":"s3:GetObject","Resource":"arn:aws:s3:::%s/*"}]}"""
                  .formatted(bucket);
          default ->
              "<ListBucketResult><IsTruncated>false</IsTruncated><Contents><Key>o</Key><LastModified>2026-01-01T00:00:00Z</LastModified><Size>0</Size></Contents></ListBucketResult>";
        };
    boolean isAllowed =
        exchange.getRequestHeaders().containsKey("Authorization")
            || bucket.equals("open")
            || (bucket.equals("names") && path.length == 2);
    boolean isHead = exchange.getRequestMethod().equals("HEAD");
    exchange.getResponseHeaders().set("ETag", "\"e\"");
    exchange.getResponseHeaders().set("Content-Length", "0");
    exchange.getResponseHeaders().set("Last-Modified", "Thu, 01 Jan 2026 00:00:00 GMT");
    exchange.sendResponseHeaders(isAllowed ? 200 : 403, isHead ? -1 : body.length());
    exchange.getResponseBody().write(isHead ? new byte[0] : body.getBytes(StandardCharsets.UTF_8));
    exchange.close();
  }

  @Test
  void onlyWhatAStrangerCanDoAtAmazonBecomesPublic() throws Exception {
    HttpServer amazon =
        HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::respondAsAmazon);
    amazon.start();
    try {
      machine.api.call(
          RemoteRequests.ADD,
          new RemoteRequests.Adding("amazon", false, false),
          RemoteAccess.s3("http://127.0.0.1:" + amazon.getAddress().getPort(), "key", "secret"));
      String output = run(plan("amazon", "--account cloud"));

      List<Integer> statuses = new ArrayList<>();
      for (String bucket : List.of("/guarded", "/names", "/open")) {
        send(new Account(machine.api, "cloud"), "PUT", bucket + "/o");
        statuses.add(machine.anonymous("/v1/AUTH_cloud" + bucket));
        statuses.add(machine.anonymous("/v1/AUTH_cloud" + bucket + "/o"));
      }
      assertThat(statuses).containsExactly(401, 401, 200, 401, 200, 200);
      assertThat(output).contains("without a key");
    } finally {
      amazon.stop(0);
    }
  }

  private void respondAsKeystoneAndSwift(HttpExchange exchange) throws IOException {
    String own = "http://127.0.0.1:" + exchange.getLocalAddress().getPort() + "/v1/AUTH_live";
    String path = exchange.getRequestURI().getPath();
    String body =
        switch (path) {
          case "/v3/auth/tokens" ->
              """
              {"token": {"expires_at": "2099-01-01T00:00:00Z", "catalog": [{"type": "object-store",
                "endpoints": [{"interface": "public", "url": "%s"}]}]}}"""
                  .formatted(own);
          case "/v3/projects" -> "{\"projects\": [{\"id\": \"gone\"}, {\"id\": \"live\"}]}";
          default -> "[]";
        };
    exchange.getResponseHeaders().set("X-Subject-Token", "token");
    exchange.getResponseHeaders().set("X-Trans-Id", "tx");
    boolean isHead = exchange.getRequestMethod().equals("HEAD");
    exchange.sendResponseHeaders(path.endsWith("gone") ? 410 : 200, isHead ? -1 : body.length());
    exchange.getResponseBody().write(isHead ? new byte[0] : body.getBytes(StandardCharsets.UTF_8));
    exchange.close();
  }

  @Test
  void aDeletedAccountOfSwiftIsLeftOut() throws Exception {
    HttpServer swift =
        HttpServer.create(
            new InetSocketAddress("127.0.0.1", 0), 0, "/", this::respondAsKeystoneAndSwift);
    swift.start();
    try {
      Optional<String> none = Optional.empty();
      machine.api.call(
          RemoteRequests.ADD,
          new RemoteRequests.Adding("keystone", false, false),
          new RemoteAccess(
              "http://127.0.0.1:" + swift.getAddress().getPort(),
              none,
              none,
              Optional.empty(),
              Optional.of("id"),
              "secret",
              none,
              none,
              none,
              none,
              List.of(),
              false));
      assertThat(run(plan("keystone", "--no-users")))
          .contains("the account AUTH_gone is left out", "AUTH_live into");
    } finally {
      swift.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "none, --account new, There is no remote none",
    "s3, --account new --bucket typo, lists no bucket typo",
    "s3, --account a:b, before the colon",
    "s3, --source-account AUTH_shop, only for Swift",
    "s3, --root admin, MinIO",
    "swift, --source-account SERVICE_shop, lacks the prefix",
    "swift, --source-account AUTH_other, may not read",
    "swift, --source-account AUTH_a --source-account AUTH_b --account c, takes one"
  })
  void mistakesAreNamed(String remote, String options, String words) {
    assertThatThrownBy(() -> plan(remote, options)).hasMessageContaining(words);
  }
}
