package org.martlet.e2e.sources;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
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
    run(
        ports.getFirst(),
        Map.of(),
        "/usr/bin/python3 -I src/test/resources/sources/swift.py "
            + work
            + " %d %d %d %d %d".formatted(ports.subList(0, 5).toArray()));
  }

  @Override
  public RemoteAccess access() {
    return RemoteAccess.tempAuth(url(), "test:tester", "testing");
  }

  public SwiftClient client() {
    return SwiftClient.login(url(), "test:tester", "testing");
  }
}
