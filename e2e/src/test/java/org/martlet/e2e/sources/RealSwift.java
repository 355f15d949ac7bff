package org.martlet.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SwiftClient;
import org.martlet.remote.RemoteAccess;

/// Debian's Swift with one replica and no daemons. TempAuth has the owners `test:tester` and
/// `other:tester` and the user `test:guest` with the key `testing`, and the reseller admin
/// `admin:admin` with the key `admin`. A kill ends all tokens.
public final class RealSwift extends RealStore {
  public RealSwift(Path work) throws IOException {
    super(work);
    start();
  }

  @Override
  void launch() {
    installed("/usr/lib/python3/dist-packages/swift");
    run(
        ports.get(1),
        Map.of(),
        installed("/usr/bin/memcached") + " -u nobody -l 127.0.0.1 -p " + ports.get(1));
    run(ports.getFirst(), Map.of(), command());
  }

  private String command() {
    return "/usr/bin/python3 -I src/test/resources/sources/swift.py "
        + work
        + " %d %d %d %d %d".formatted(ports.subList(0, 5).toArray());
  }

  /// Runs one pass of the container-sync daemon. Its realms are in `container-sync-realms.conf` of
  /// the directory.
  ///
  /// @param authority that it trusts
  /// @return its log
  public String sync(Path authority) {
    try (MartletProcess daemon =
        MartletProcess.start(
            Map.of("SYNC", "once", "SSL_CERT_FILE", authority.toString(), "no_proxy", "*"),
            List.of(command().split(" ")))) {
      assertThat(daemon.exitCode()).as(daemon.output()).isZero();
      return daemon.output();
    }
  }

  @Override
  public RemoteAccess access() {
    return RemoteAccess.tempAuth(url(), "test:tester", "testing");
  }

  public SwiftClient client() {
    return SwiftClient.login(url(), "test:tester", "testing");
  }
}
