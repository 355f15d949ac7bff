package org.martlet.launcher.sites;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.martlet.cli.remote.RemoteCommand;
import org.martlet.cli.user.ProxyClient;
import org.martlet.cli.user.UserApi;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.http.Headers;
import org.martlet.launcher.change.TestMachine;
import org.martlet.proxyserver.auth.keys.KeyPair;
import org.martlet.remote.s3.S3Signer;
import picocli.CommandLine;

/// A cluster of one machine in this process, with the key of its operator `main:admin`.
public final class Site implements AutoCloseable {
  public static final String ACCOUNT = "AUTH_main";

  /// The settings of a rule for all new versions and delete markers.
  public static final String ALL =
      "<Filter/><DeleteMarkerReplication><Status>Enabled</Status></DeleteMarkerReplication>";

  /// The same, and the versions from before the rule.
  static final String EXISTING =
      ALL + "<ExistingObjectReplication><Status>Enabled</Status></ExistingObjectReplication>";

  public final TestMachine machine;
  public final UserApi api;
  public final KeyPair key;
  private final Path root;

  public Site(Path root) throws IOException, UserApi.Refused {
    this(root, home -> {});
  }

  public Site(Path root, TestMachine.Settings more) throws IOException, UserApi.Refused {
    this.root = root;
    machine =
        TestMachine.configured(
            root,
            1,
            home -> {
              home.edit(ConfigRole.PROXY_SERVER, toml -> toml.set("listen", "drain_grace", "0 s"));
              more.change(home);
            });
    api = UserApi.asCluster(machine.home.clusterFile());
    key = user("main:admin", ".admin", ".reseller_admin");
  }

  public KeyPair user(String login, String... groups) throws UserApi.Refused {
    api.createUser(login, List.of(groups), Optional.empty());
    return api.createKey(login, "");
  }

  public String url() {
    return "http://" + api.proxy().host();
  }

  /// Sends a request to the S3 API.
  public ProxyClient.Answer as(
      KeyPair who, String method, String target, String body, String... headers) {
    Headers signed =
        new S3Signer(who.id(), who.secret(), InstantSource.system())
            .sign(
                method,
                URI.create(url() + target),
                S3Signer.DEFAULT_REGION,
                Headers.of(headers),
                Optional.of(body.getBytes(UTF_8)));
    return api.proxy().send(new ProxyClient.Call(method, target, signed.remove("Host"), body));
  }

  /// The same as the operator. It must succeed.
  public ProxyClient.Answer s3(String method, String target, String body, String... headers) {
    ProxyClient.Answer response = as(key, method, target, body, headers);
    assertThat(response.statusCode())
        .as("%s %s: %s", method, target, response.body())
        .isBetween(200, 299);
    return response;
  }

  public ProxyClient.Answer get(String target) {
    return as(key, "GET", target, "");
  }

  /// @return the version id
  public String put(String target, String body, String... headers) {
    return s3("PUT", target, body, headers).headers().firstValue("x-amz-version-id").orElse("null");
  }

  /// Creates a bucket with versioning.
  public void versioned(String bucket, String... headers) {
    s3("PUT", "/" + bucket, "", headers);
    s3(
        "PUT",
        "/" + bucket + "?versioning",
        "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
  }

  public void addRemote(String name, String url, KeyPair there) throws IOException {
    Path secret = Files.writeString(root.resolve("secret"), there.secret());
    run(
        0,
        new RemoteCommand(),
        "add %s %s --replace --access-key %s --secret-file %s"
            .formatted(name, url, there.id(), secret));
  }

  /// Replicates a bucket to the remote's bucket of the same name.
  public void replicate(String bucket, String remote, String settings) {
    s3("PUT", "/" + bucket + "?replication", configuration(remote, bucket, settings));
  }

  public static String configuration(String remote, String bucket, String settings) {
    return """
    <ReplicationConfiguration><Role/><Rule><Status>Enabled</Status><Priority>1</Priority>%s
    <Destination><Bucket>arn:martlet:replication::%s:%s</Bucket></Destination>
    </Rule></ReplicationConfiguration>"""
        .formatted(settings, remote, bucket);
  }

  /// @return all that the command prints
  public String run(int exitCode, Object command, String line) {
    StringWriter output = new StringWriter();
    PrintWriter both = new PrintWriter(output);
    int code =
        new CommandLine(command)
            .setOut(both)
            .setErr(both)
            .execute((line + " --cluster " + machine.home.clusterFile()).strip().split(" "));
    assertThat(code).as("%s%n%s", line, output).isEqualTo(exitCode);
    return output.toString();
  }

  @Override
  public void close() {
    api.close();
    machine.close();
  }
}
