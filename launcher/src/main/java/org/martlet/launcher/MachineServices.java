package org.martlet.launcher;

import java.util.List;
import org.martlet.launcher.serve.Admission;
import org.martlet.launcher.serve.DeadDiskWatch;
import org.martlet.launcher.serve.MachineServer;
import org.martlet.launcher.serve.MemberHealth;
import org.martlet.launcher.serve.ProxyEntry;

/// The server of a machine, with what other packages add to it.
public final class MachineServices {
  private MachineServices() {}

  public static MachineServer server() {
    return new MachineServer(
        List.of(new Admission(), new ProxyEntry(), new MemberHealth(), new DeadDiskWatch()),
        System.getenv());
  }
}
