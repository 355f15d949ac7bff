package org.martlet.e2e;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.martlet.keymanager.KeyFile;

/// Gives each parameter of type [Tenant] a new account of one `./martlet up`, which starts for the
/// first class that asks and serves until the last one has ended. [Encrypted] classes share
/// a second one, which also has erasure coding. `-Dshared.erasure=4+2` gives both that scheme.
/// A parameter of type [LocalCluster] gets the cluster itself, to start a further proxy.
///
/// It is for classes that only send requests. Those that stop the cluster, configure it or read its
/// files start a [LocalCluster]. Its bucket names are not unique, but the S3 API finds open
/// buckets of other accounts by their names: a name that one class expects to be missing must occur
/// in no other.
public final class SharedCluster implements ParameterResolver {
  private static final int ACCOUNTS = 64;

  /// Tests put reverse proxies on this machine in front of the cluster.
  private static final String PROXIES =
      """
      [client_api]
      trusted_proxies = ["127.0.0.1"]
      """;

  private static final String ENCRYPTION =
      """
      [encryption]
      key = "file/default"
      objects = "all"
      [encryption.managers.file]
      type = "file"
      path = "master-keys"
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
    return Set.of(Tenant.class, LocalCluster.class).contains(parameter.getParameter().getType());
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
        : running.cluster;
  }

  private static String account(int number) {
    return "tenant" + number;
  }

  /// JUnit closes it after the last test.
  private record Running(LocalCluster cluster, boolean encrypts, AtomicInteger given)
      implements AutoCloseable {
    static Running start(boolean encrypts) {
      StringBuilder users = new StringBuilder(PROXIES + OPERATOR);
      for (int number = 1; number <= ACCOUNTS; number++) {
        users.append(USERS.formatted(account(number), Tenant.KEY));
      }
      try {
        Path data = Files.createTempDirectory("martlet-shared");
        Path etc = Files.createDirectory(data.resolve("etc"));
        if (encrypts) {
          KeyFile.create(etc.resolve("master-keys"));
          users.append(ENCRYPTION);
        }
        Files.writeString(etc.resolve("proxy-server.toml"), users);
        String scheme = System.getProperty("shared.erasure", encrypts ? "2+2" : "");
        LocalCluster cluster =
            scheme.isEmpty()
                ? LocalCluster.up(data)
                : LocalCluster.up(
                    data,
                    encrypts ? Map.of("MARTLET_REPLICATOR__LIFECYCLE__INTERVAL", "1 s") : Map.of(),
                    "--erasure",
                    scheme);
        return new Running(cluster, encrypts, new AtomicInteger());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    Tenant nextTenant() {
      int number = given.incrementAndGet();
      if (number > ACCOUNTS) {
        throw new IllegalStateException("all accounts are taken; raise SharedCluster.ACCOUNTS");
      }
      return new Tenant(cluster.url(), account(number), encrypts);
    }

    @Override
    public void close() throws IOException {
      cluster.close();
      MoreFiles.deleteRecursively(cluster.data(), RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
