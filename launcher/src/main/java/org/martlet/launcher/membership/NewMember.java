package org.martlet.launcher.membership;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.martlet.cli.options.HomeOption;
import org.martlet.common.http.Endpoint;
import org.martlet.control.admission.MachineCertificate;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Machine;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.OldHome;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.serve.Setup;

/// This machine on its way into a cluster: what founding one and joining one have in common.
///
/// @param disks empty if the machine has a home, and the command names none
/// @param unit empty if the machine's server is started in another way
record NewMember(
    Home home,
    List<Path> disks,
    MemberOptions options,
    Optional<ServiceUnit> unit,
    PrintWriter out) {

  /// Checks the command line, and finds the home or its place.
  static NewMember of(List<Path> named, MemberOptions options, PrintWriter out) throws IOException {
    options.network().applyTo(Network.ALONE);
    options.location();
    options.names().forEach(MachineCertificate::checkName);
    boolean known = options.homes().find().isPresent();
    List<Path> disks = known || !named.isEmpty() ? named : MountedDisks.under(MountedDisks.USUAL);
    Home home = options.homes().of(disks);
    if (!home.exists()) {
      Disks.checkNew(disks);
      options.fast().check(disks);
    }
    return new NewMember(
        home, disks, options, options.serve() ? Optional.empty() : ServiceUnit.of(home), out);
  }

  /// The addresses and ports that the command line asks for.
  Network network(Network known) {
    return options.network().applyTo(known);
  }

  /// Where a machine that has no home yet listens for other machines.
  Endpoint listeningAddress() {
    Network network = network(Network.ALONE);
    return new Endpoint(
        options.network().address().isPresent() ? network.storageHost() : network.listen(),
        network.ports().storage());
  }

  /// Checks the addresses and ports of a machine that has no home yet.
  void check(Network network) {
    Addresses.checkOwn(network, options.serve());
    Addresses.checkFree(network);
  }

  /// For a home that exists, and may be older than its disks. A running server has done this.
  void catchUp() throws IOException {
    if (!home.isServed()) {
      OldHome.catchUp(home, disks);
    }
  }

  /// This machine's copy of the cluster's record.
  Layout record() throws IOException {
    LayoutFile file = new LayoutFile(home.rings());
    return file.read().orElseThrow(() -> new UserMistake(file.path() + " is missing"));
  }

  /// Whether the cluster has another machine, with data or not.
  boolean hasCompany() throws IOException {
    Endpoint own = home.machine().network().storage(RingKind.OBJECT);
    return record().members().stream().anyMatch(member -> !member.endpoint().equals(own));
  }

  /// Applies the command line to a machine that has a home. Its server is stopped if its addresses
  /// or its TLS change, but not for a mistake that can be found before.
  void follow(Network network) throws IOException {
    Network known = home.machine().network();
    if (home.hasAuthority() && network.equals(known)) {
      Setup.follow(home, disks, network);
      return;
    }
    Addresses.checkOwn(network, options.serve());
    if (record().members().size() > 1 && !network.isKnownAs(known)) {
      throw Setup.cannotMove(known);
    }
    boolean stopped = stopServer();
    try {
      Addresses.checkFree(network);
      Setup.follow(home, disks, network);
    } catch (UserMistake e) {
      if (stopped) {
        unit.orElseThrow().start();
      }
      throw e;
    }
  }

  /// Gives the machine its certificate, and its files the settings for TLS.
  void certify() throws IOException {
    MachineCertificate certificate = new MachineCertificate(home, InstantSource.system());
    certificate.addNames(options.names());
    certificate.renew();
    home.change(machine -> machine);
    home.ownAll();
  }

  /// @return whether it ran
  boolean stopServer() throws IOException {
    boolean ran = home.isServed();
    if (ran && unit.isPresent()) {
      say("Stopping " + ServiceUnit.NAME + " for a moment.");
      unit.get().stop();
    }
    if (home.isServed()) {
      throw new UserMistake(
          "martlet serve is using %s: stop it, and repeat this command. The data stays"
              .formatted(home.root()));
    }
    return ran;
  }

  /// Starts the server where systemd can, and tells what this machine is now.
  ///
  /// @return whether the server runs
  boolean start(String headline) throws IOException {
    if (unit.isPresent()) {
      unit.get().start();
    }
    Machine machine = home.machine();
    say(
        """
        %s

          S3, Swift   %s
          console     %s
          authority   %s
          disks       %s
        """
            .formatted(
                headline,
                machine.network().url(),
                machine.network().consoleUrl(),
                home.authority(),
                machine.disks().stream()
                    .map(disk -> disk.path().toString())
                    .collect(Collectors.joining(", "))));
    return home.isServed();
  }

  /// The command that starts this machine's server.
  String serveCommand() {
    return "martlet serve" + (HomeOption.isInstalled(home) ? "" : " --home " + home.root());
  }

  void say(String text) {
    out.println(text);
    out.flush();
  }
}
