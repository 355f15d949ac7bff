package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.runtime.Waiting;
import org.martlet.common.tls.NewCertificate;

/// An nginx or HAProxy of Debian's package, with the configuration from the manual's page.
///
/// Only addresses and paths are replaced. The first server is the given one; the second is down.
public final class ReverseProxy implements AutoCloseable {
  /// Stands for Debian's `nginx.conf`, which also turns `gzip` on.
  private static final String NGINX_CONF =
      """
      daemon off;
      master_process off;
      pid nginx.pid;
      events {}
      http {
        gzip on;
        access_log off;
        client_body_temp_path body;
        proxy_temp_path proxy;
        fastcgi_temp_path fastcgi;
        uwsgi_temp_path uwsgi;
        scgi_temp_path scgi;
        %s
      }
      """;

  private final Process process;
  private final int port;

  private ReverseProxy(Process process, int port) {
    this.process = process;
    this.port = port;
  }

  /// For the APIs.
  ///
  /// @param program `nginx` or `haproxy`
  /// @param server `host:port` of Martlet
  static ReverseProxy start(String program, String server, NewCertificate identity, Path directory)
      throws IOException {
    String config = block("docs/run/tls.md", program).replace("10.0.0.11:8080", server);
    return run(program, config, identity, directory);
  }

  /// An nginx for the console.
  ///
  /// @param server `host:port` of the console
  public static ReverseProxy forConsole(String server, NewCertificate identity, Path directory)
      throws IOException {
    String config =
        "server { listen 443 ssl; ssl_certificate /etc/s.pem; ssl_certificate_key /etc/s.key; %s }"
            .formatted(block("docs/use/console.md", "nginx").replace("10.0.0.11:8090", server));
    return run("nginx", config, identity, directory);
  }

  private static ReverseProxy run(
      String program, String given, NewCertificate identity, Path directory) throws IOException {
    Path binary = Path.of("/usr/sbin", program);
    assumeTrue(
        Files.isExecutable(binary),
        program + " is not installed (Debian has it): this test is skipped");
    Path pem =
        Files.writeString(
            directory.resolve("server.pem"), identity.certificatePem() + identity.keyPem());
    List<Integer> ports = FreePorts.find(2);
    String config =
        given
            .replaceAll("/etc/\\S+\\.(pem|key)", pem.toString())
            .replaceAll(" :?443 ", " 127.0.0.1:" + ports.getFirst() + " ")
            .replace("10.0.0.12:8080", "127.0.0.1:" + ports.getLast());
    assertThat(config)
        .as("only this machine")
        .doesNotContain("10.0.0.")
        .contains("127.0.0.1:" + ports.getFirst());
    boolean isNginx = program.equals("nginx");
    String file =
        Files.writeString(
                directory.resolve("config"), isNginx ? NGINX_CONF.formatted(config) : config)
            .toString();
    List<String> command =
        isNginx
            ? List.of(binary.toString(), "-e", "stderr", "-p", directory.toString(), "-c", file)
            : List.of(binary.toString(), "-db", "-f", file);
    Path log = directory.resolve("log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    ReverseProxy proxy = new ReverseProxy(process, ports.getFirst());
    Waiting.await(program + " listens or ends", () -> !process.isAlive() || proxy.listens());
    assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
    return proxy;
  }

  private static String block(String page, String language) throws IOException {
    Matcher block =
        Pattern.compile("(?s)```" + language + "\n(.*?)```")
            .matcher(Files.readString(MartletProcess.home().resolve(page)));
    assertThat(block.find()).as("a block for %s in %s", language, page).isTrue();
    return block.group(1);
  }

  private boolean listens() {
    try (Socket probe = new Socket("127.0.0.1", port)) {
      return probe.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  public String url() {
    return "https://127.0.0.1:" + port;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
