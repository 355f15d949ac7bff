package org.martlet.launcher.admission;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.martlet.control.admission.Authority;
import org.martlet.control.admission.MachineCertificate;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Network;
import org.martlet.launcher.serve.Setup;

/// Homes of the first machine of a cluster.
public final class Founded {
  private Founded() {}

  public static Home in(Path directory, String address, InstantSource clock) throws IOException {
    Home home = new Home(directory.resolve("home"));
    Network network = Network.ALONE.at(address).with(Network.Https.REQUIRED);
    Setup.found(home, network, Optional.empty(), List.of(directory.resolve("d1")));
    Authority.create(home, clock.instant());
    new MachineCertificate(home, clock).renew();
    return home;
  }
}
