package org.martlet.launcher.serve;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigFiles;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Network;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.ListenTlsConfig;
import org.martlet.proxyserver.ProxyServerConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the cluster's record right about where commands reach this machine's proxy. That changes
/// when the operator gives the proxy a certificate of their own.
///
/// - Threads: one of its own, while the record is wrong.
public final class ProxyEntry implements MachineService {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyEntry.class);
  private static final Duration ANSWER = Duration.ofSeconds(15);
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /// Empty if the proxy takes only HTTPS, with a certificate that the cluster cannot verify.
  static Optional<Endpoint> of(Home home, Network network) {
    Endpoint usual = network.proxy();
    ProxyServerConfig config;
    try {
      config =
          ConfigFiles.read(
                  ConfigRole.PROXY_SERVER,
                  home.file(ConfigRole.PROXY_SERVER),
                  ProxyServerConfig::read)
              .config();
    } catch (ConfigException e) {
      // The file is not written yet, or the server will say what is wrong with it.
      return Optional.of(usual);
    }
    ListenTlsConfig tls = config.tls();
    if (tls.port() != 0) {
      return Optional.of(new Endpoint(usual.host(), usual.port(), true));
    }
    // The home may be mounted elsewhere for this process than for the server.
    Path own = home.root().relativize(home.certificate().certificate());
    if (tls.server().files().filter(files -> !files.certificate().endsWith(own)).isEmpty()) {
      return Optional.of(usual);
    }
    return Optional.of(new Endpoint(usual.host(), usual.port(), true))
        .filter(plain -> tls.server().acceptPlain());
  }

  @Override
  public void start(Context context) {
    Member own = Setup.member(context.home(), context.home().machine(), List.of());
    if (context.cluster().layout().filter(layout -> isWrong(layout, own)).isPresent()) {
      Thread thread = Thread.ofVirtual().name("proxy-entry").start(() -> correct(context, own));
      context.running().add("proxy's entry", (AutoCloseable) thread::interrupt);
    }
  }

  private static boolean isWrong(Layout layout, Member own) {
    return layout.member(own.endpoint()).filter(m -> !m.proxy().equals(own.proxy())).isPresent();
  }

  private static void correct(Context context, Member own) {
    LayoutStore store =
        new LayoutStore(
            context.cluster(),
            NodeClient.over(context.runtime().client(), context.cluster(), ANSWER));
    while (true) {
      try {
        store.change(layout -> isWrong(layout, own) ? layout.with(own) : layout);
        return;
      } catch (UserMistake e) {
        LOG.debug("the record does not have this machine's proxy yet", e);
      }
      try {
        Thread.sleep(PAUSE);
      } catch (InterruptedException e) {
        return;
      }
    }
  }
}
