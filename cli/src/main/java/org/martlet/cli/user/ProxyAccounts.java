package org.martlet.cli.user;

import java.nio.file.Path;
import java.util.List;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigFiles;
import org.martlet.common.config.ConfigRole;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.cluster.Cluster;
import org.martlet.proxyserver.ProxyServerConfig;

/// Reads the prefixes of accounts from the settings of a proxy.
public final class ProxyAccounts {
  private ProxyAccounts() {}

  /// As `proxy-server.toml` beside the cluster's file has them.
  public static AccountNames of(Cluster cluster) {
    Path file = cluster.file().toAbsolutePath().resolveSibling("proxy-server.toml");
    try {
      ProxyServerConfig proxy =
          ConfigFiles.read(ConfigRole.PROXY_SERVER, file, ProxyServerConfig::read).config();
      return new AccountNames(proxy.tempAuth().accountPrefixes());
    } catch (ConfigException onAStorageNode) {
      return new AccountNames(List.of());
    }
  }
}
