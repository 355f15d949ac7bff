package org.martlet.e2e.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SwiftClient;

/// The machine of a developer: `./martlet up`, with its sample users, on whatever port is free.
/// Its data directory is its home.
public final class UpMachine extends Machine {
  private static final Pattern READY = Pattern.compile("ready: (https?://127\\.0\\.0\\.1:\\d+)");
  private static final Pattern LAST_LINE = Pattern.compile("Ctrl-C");

  private String url;

  private UpMachine(Path data) {
    super(data, "127.0.0.1", 0, MartletProcess.home());
  }

  public static UpMachine up(Path data, String... options) {
    return up(data, Map.of(), options);
  }

  /// @param once variables for this start only
  public static UpMachine up(Path data, Map<String, String> once, String... options) {
    return new UpMachine(data).start(once, options);
  }

  /// Without [MartletProcess#UNHURRIED].
  public static UpMachine upAsShipped(Path data) {
    UpMachine machine = new UpMachine(data);
    machine.unset(MartletProcess.UNHURRIED);
    return machine.start(Map.of());
  }

  /// Starts again on the same data.
  public void start(String... options) {
    start(Map.of(), options);
  }

  private UpMachine start(Map<String, String> once, String... options) {
    begin(once, "up --data " + home() + " --port 0 " + String.join(" ", options));
    server().await(LAST_LINE);
    url = server().await(READY).group(1);
    return this;
  }

  /// Starts a further proxy, which the caller closes.
  public MartletProcess startProxy(int port) {
    return startProxy(port, Map.of());
  }

  /// The same with further variables.
  public MartletProcess startProxy(int port, Map<String, String> more) {
    RoleMachine proxy = new RoleMachine(RoleMachine.PROXY, home().resolve("etc"), release());
    proxy.set("MARTLET_PROXY_SERVER__LISTEN__BIND_PORT", Integer.toString(port));
    proxy.launch(more);
    try {
      proxy.awaitReady();
    } catch (AssertionError e) {
      proxy.close();
      throw e;
    }
    return proxy.server();
  }

  /// With `https` if it was started with `--tls`.
  @Override
  public String url() {
    return url;
  }

  @Override
  public Path home() {
    return root();
  }

  @Override
  public SwiftClient client() {
    return SwiftClient.login(url, "test:tester", "testing");
  }

  @Override
  public String clusterOption() {
    return "--cluster=" + home().resolve("etc/cluster.toml");
  }

  @Override
  protected List<String> prefix() {
    return List.of();
  }
}
