package org.martlet.cli.user;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigFiles;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.http.Endpoint;
import org.martlet.common.tls.TlsFiles;
import org.martlet.common.tls.TlsProblem;
import org.martlet.common.tls.Trust;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Network;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.ProxyServerConfig;

/// Where clients reach a proxy.
///
/// @param url scheme, host and port
/// @param trust empty for the authorities of the Java platform
/// @param authority the file that other programs need to trust the proxy, if they need one
public record ProxyAddress(URI url, Optional<SSLContext> trust, Optional<Path> authority) {
  /// The proxy that `proxy-server.toml` beside the cluster's file describes, then the others.
  ///
  /// @throws UserMistake if that file is wrong
  public static List<ProxyAddress> of(Path clusterFile, Cluster cluster) {
    Path own = clusterFile.toAbsolutePath().resolveSibling("proxy-server.toml");
    Optional<Home> home =
        Optional.of(new Home(own.resolveSibling("..").normalize())).filter(Home::exists);
    List<ProxyAddress> all = new ArrayList<>();
    if (ConfigFiles.isGiven(ConfigRole.PROXY_SERVER, own)) {
      try {
        all.add(
            of(
                ConfigFiles.read(ConfigRole.PROXY_SERVER, own, ProxyServerConfig::read).config(),
                home));
      } catch (ConfigException | TlsProblem e) {
        throw new UserMistake(String.valueOf(e.getMessage()), e);
      }
    }
    Optional<SSLContext> trust = cluster.tls().trust().map(Trust::withPublicAuthorities);
    for (Endpoint proxy : cluster.proxies()) {
      URI url = URI.create((proxy.plain() || trust.isEmpty() ? "http://" : "https://") + proxy);
      if (all.stream().noneMatch(known -> known.url.equals(url))) {
        all.add(new ProxyAddress(url, trust, home.filter(Home::hasAuthority).map(Home::authority)));
      }
    }
    return all;
  }

  private static ProxyAddress of(ProxyServerConfig config, Optional<Home> home) throws TlsProblem {
    Network network = home.map(found -> found.machine().network()).orElse(Network.ALONE);
    Optional<Path> certificate = config.tls().server().files().map(TlsFiles::certificate);
    int port = config.tls().port() == 0 ? config.listen().port() : config.tls().port();
    URI url = URI.create(network.url(certificate.isPresent(), config.listen().host(), port));
    if (certificate.isEmpty()) {
      return new ProxyAddress(url, Optional.empty(), Optional.empty());
    }
    // At its own address, a machine of a cluster always shows the cluster's certificate.
    Optional<Path> authority = home.filter(Home::hasAuthority).map(Home::authority);
    Trust trust =
        authority.isPresent()
            ? Trust.in(authority.get(), Optional.empty())
            : Trust.ofServer(certificate.get());
    return new ProxyAddress(url, Optional.of(trust.withPublicAuthorities()), authority);
  }

  /// The same proxy or another one, at an address that the user gave.
  public ProxyAddress at(URI other) {
    return new ProxyAddress(
        URI.create(other.getScheme() + "://" + other.getRawAuthority()), trust, authority);
  }
}
