package org.martlet.e2e;

import static java.nio.file.StandardOpenOption.APPEND;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.martlet.e2e.machine.Cluster;
import org.martlet.e2e.machine.Machine;

/// Gives each parameter of type [Tenant] a new account of one [Cluster] of three machines, which
/// starts for the first class that asks and serves until the last one has ended. [Encrypted]
/// classes share a second one, which also has erasure coding. `-Dshared.erasure=4+2` gives both
/// that scheme. A parameter of type [Machine] gets the second machine, for commands, its console
/// and its proxy; tenants have the proxy of the first. The operator is `admin:admin`.
///
/// It is for classes that only send requests and commands. Those that stop the cluster, configure
/// it or read its files start their own. Access key IDs, remotes, and the accounts that a class
/// makes itself need names that no other class uses. Bucket names are not unique, but the S3 API
/// finds open buckets of other accounts by their names: a name that one class expects to be
/// missing, or reads without a key, must be open in no other.
public final class SharedCluster implements ParameterResolver {
  private static final int ACCOUNTS = 80;

  /// Tests put reverse proxies on this machine in front of the cluster.
  private static final String PROXIES =
      """
      [client_api]
      trusted_proxies = ["127.0.0.1"]
      """;

  /// Buckets can name it in their rules. It takes no event.
  private static final String RECEIVER =
      """
      [[event_receiver]]
      name = "hook"
      url = "http://127.0.0.1:%d/"
      """;

  private static final String ENCRYPTION =
      """
      [encryption]
      objects = "all"
      """;

  /// Lets S3 clients name the replicated policy.
  private static final String FIRST_POLICY =
      """
      [[storage_policy]]
      index = 0
      name = "replicated"
      default = true
      storage_class = "REPLICATED"
      """;

  private static final String OPERATOR =
      """
      [[tempauth.user]]
      account = "admin"
      user = "admin"
      key = "admin"
      groups = [".admin", ".reseller_admin"]
      """;

  private static final String USERS =
      """
      [[tempauth.user]]
      account = "%1$s"
      user = "tester"
      key = "%2$s"
      groups = [".admin"]

      [[tempauth.user]]
      account = "%1$s"
      user = "guest"
      key = "%2$s"
      """;

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return Set.of(Tenant.class, Machine.class).contains(parameter.getParameter().getType());
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    boolean encrypts =
        Boolean.getBoolean("shared.encrypted")
            || context.getRequiredTestClass().isAnnotationPresent(Encrypted.class);
    Running running =
        context
            .getRoot()
            .getStore(ExtensionContext.Namespace.create(SharedCluster.class))
            .getOrComputeIfAbsent(encrypts, Running::start, Running.class);
    return parameter.getParameter().getType() == Tenant.class
        ? running.nextTenant()
        : running.cluster.machine(2);
  }

  private static String account(int number) {
    return "tenant" + number;
  }

  /// JUnit closes it after the last test.
  private record Running(
      Cluster<Machine> cluster,
      HttpServer receiver,
      Path root,
      boolean encrypts,
      AtomicInteger given)
      implements AutoCloseable {
    static Running start(boolean encrypts) {
      Cluster<Machine> cluster = new Cluster<>();
      HttpServer receiver = startReceiver();
      String asking = CpuTimes.PAYER.get();
      CpuTimes.PAYER.set("SharedCluster");
      try {
        Path root = Files.createTempDirectory("martlet-shared");
        String network =
            "127.%d.%d.".formatted(encrypts ? 45 : 44, ProcessHandle.current().pid() % 250);
        for (int number = 1; number <= 3; number++) {
          Machine machine =
              cluster.add(new Machine(root.resolve("m" + number), network + number, 2));
          machine.set("MARTLET_CLUSTER__HEALTH__FILL_WARNING_PERCENT", "100");
          machine.set("MARTLET_PROXY_SERVER__S3__UNIQUE_BUCKET_NAMES", "false");
          // The console and its links then use plain HTTP, so that clients need no authority.
          machine.set("MARTLET_PROXY_SERVER__CONSOLE__TRUSTED_PROXIES", "[\"127.0.0.1\"]");
          machine.set("MARTLET_PROXY_SERVER__CONSOLE__CLIENT_URL", machine.url());
          machine.set("MARTLET_REPLICATOR__LIFECYCLE__INTERVAL", "2 s");
          machine.set("MARTLET_REPLICATOR__INVENTORY__INTERVAL", "2 s");
        }
        found(cluster, receiver, root, encrypts);
        return new Running(cluster, receiver, root, encrypts, new AtomicInteger());
      } catch (IOException | RuntimeException | AssertionError e) {
        cluster.close();
        receiver.stop(0);
        throw new AssertionError(cluster.warnings(), e);
      } finally {
        CpuTimes.PAYER.set(asking);
      }
    }

    private static HttpServer startReceiver() {
      try {
        HttpServer receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        receiver.start();
        return receiver;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private static void found(
        Cluster<Machine> cluster, HttpServer receiver, Path root, boolean encrypts)
        throws IOException {
      String scheme = System.getProperty("shared.erasure", encrypts ? "2+2" : "");
      StringBuilder settings = new StringBuilder(PROXIES + (encrypts ? ENCRYPTION : "") + OPERATOR);
      settings.append(RECEIVER.formatted(receiver.getAddress().getPort()));
      for (int number = 1; number <= ACCOUNTS; number++) {
        settings.append(USERS.formatted(account(number), Tenant.KEY));
      }
      Machine first = cluster.machine(1);
      first.must("cluster init --accept-plain" + first.options());
      if (!scheme.isEmpty()) {
        Files.writeString(first.home().resolve("etc/cluster.toml"), FIRST_POLICY, APPEND);
      }
      Machine.start(List.of(first));
      first.must("config set --file " + Files.writeString(root.resolve("settings.toml"), settings));
      first.stop();
      Machine.start(List.of(first));
      cluster.grow(
          scheme.isEmpty()
              ? new String[0]
              : new String[] {"--erasure=" + scheme, "--policy-name=erasure", "--default"});
      cluster.awaitVotes();
    }

    Tenant nextTenant() {
      int number = given.incrementAndGet();
      if (number > ACCOUNTS) {
        throw new IllegalStateException("all accounts are taken; raise SharedCluster.ACCOUNTS");
      }
      return new Tenant(cluster.machine(1).url(), account(number), encrypts);
    }

    @Override
    public void close() throws IOException {
      cluster.close();
      receiver.stop(0);
      MoreFiles.deleteRecursively(root, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
