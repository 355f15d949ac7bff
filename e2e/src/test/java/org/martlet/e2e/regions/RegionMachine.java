package org.martlet.e2e.regions;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.martlet.control.machine.Network.Ports;
import org.martlet.e2e.FreePorts;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.machine.Machine;

/// A machine with two disks that is known by a name, and has a hosts file of its own.
final class RegionMachine extends Machine {
  private final String listening;
  private final Ports ports;

  RegionMachine(Path root, String host, String listening) throws IOException {
    super(root, host, 2);
    // A machine that is known by a name wants its ports at all addresses.
    int first = FreePorts.findRow(6);
    this.ports = new Ports(first + 4, first + 5, first);
    this.listening = listening;
    // Requests must give up on a region that is cut off.
    unset(MartletProcess.UNHURRIED);
    set("MARTLET_REPLICATOR__REPLICATION__BYTES_PER_SECOND_BETWEEN_REGIONS", "4 MiB");
    // On a busy machine, near disks would be late.
    set("MARTLET_PROXY_SERVER__OBJECTS__HEDGE_MIN", "1 s");
    set("MARTLET_PROXY_SERVER__OBJECTS__HEDGE_MAX", "1 s");
    set("MARTLET_OBJECT_SERVER__SERVER__HOST", listening);
    set("MARTLET_CONTAINER_SERVER__SERVER__HOST", listening);
  }

  @Override
  protected Ports ports() {
    return ports;
  }

  Path hosts() {
    return root().resolve("hosts");
  }

  @Override
  public String options() {
    return super.options() + " --listen " + listening;
  }

  @Override
  public String url() {
    return "http://" + listening + ":" + ports().clients();
  }

  @Override
  protected List<String> prefix() {
    String options = MartletProcess.QUICK_START + " -Djdk.net.hosts.file=" + hosts();
    return Stream.concat(super.prefix().stream(), Stream.of("MARTLET_JVM_OPTS=" + options))
        .toList();
  }
}
