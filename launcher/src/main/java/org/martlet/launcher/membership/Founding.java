package org.martlet.launcher.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.martlet.cli.terminal.TerminalSecrets;
import org.martlet.cli.user.UserApi;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.http.Endpoint;
import org.martlet.control.admission.Authority;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.Location;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.KeyFileAdvice;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.Network.Https;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.serve.Setup;
import org.martlet.proxyserver.ListenTlsConfig;
import org.martlet.proxyserver.ProxyServerConfig;

/// Makes this machine the first of a cluster, with the data that it has.
final class Founding {
  private static final String OPERATOR = "main:admin";

  private final NewMember member;
  private final Home home;
  private final Optional<Https> https;

  /// @param https if the command line chooses
  Founding(NewMember member, Optional<Https> https) {
    this.member = member;
    this.home = member.home();
    this.https = https;
  }

  /// Writes the home; it starts no server.
  void setUp() throws IOException {
    if (home.exists()) {
      takeOver();
    } else {
      found();
    }
    locate();
    Authority.create(home, InstantSource.system().instant());
    member.certify();
  }

  private void found() throws IOException {
    Network network = reachable(Network.ALONE).with(https.orElse(Https.REQUIRED));
    // Before the ports, which the servers of that cluster may have.
    Setup.refuseStrangers(home, member.disks());
    member.check(network);
    home.makeDirectories();
    if (member.unit().isEmpty()) {
      // With a unit, this command creates the operator itself, and can show the password.
      home.write(home.firstKeyDue(), "");
    }
    Setup.found(home, network, member.options().zone(), member.disks());
  }

  private void takeOver() throws IOException {
    member.catchUp();
    Network known = home.machine().network();
    Https present = known.https() == Https.OFF ? forPresentClients() : known.https();
    member.follow(reachable(known).with(https.orElse(present)));
  }

  private void locate() throws IOException {
    Endpoint own = home.machine().network().storage(RingKind.OBJECT);
    // The zone with which it was set up does not take back a later change.
    Location location =
        new Location(
            member
                .options()
                .zone()
                .filter(zone -> !home.machine().zone().equals(Optional.of(zone))),
            member.options().location().region());
    Layout known = member.record();
    if (known.member(own).isEmpty()
        || location.applyTo(known, own).members().equals(known.members())) {
      return;
    }
    if (member.hasCompany()) {
      throw new UserMistake(
          "the cluster has this machine in another zone or region: leave out --zone and --region, or change that with martlet cluster place");
    }
    new LayoutFile(home.rings()).changeAlone(layout -> location.applyTo(layout, own));
    home.change(machine -> machine.inZone(location.zone().or(machine::zone)));
  }

  /// The clients of a lone server must go on working, and one with a certificate of the operator's
  /// must not begin to accept plain HTTP.
  private Https forPresentClients() {
    Path file = home.file(ConfigRole.PROXY_SERVER);
    ListenTlsConfig tls =
        ServerFiles.read(ConfigRole.PROXY_SERVER, file, ProxyServerConfig::read).tls();
    if (tls.port() != 0) {
      throw new UserMistake(
          "machines of a cluster have one port for clients: in [tls] of %s, replace port by accept_plain = true"
              .formatted(file));
    }
    boolean plain = tls.server().files().isEmpty() || tls.server().acceptPlain();
    return plain ? Https.OFFERED : Https.REQUIRED;
  }

  private Network reachable(Network known) throws IOException {
    boolean hasAddress =
        member.options().network().address().isPresent()
            || home.hasAuthority()
            || !known.address().equals(Network.LOOPBACK);
    return member.network(hasAddress ? known : known.at(Addresses.onlyOwn()));
  }

  /// Starts the server where systemd can, and says how to go on.
  void finish() throws IOException {
    boolean runs = member.start("The cluster is set up.");
    if (home.machine().network().https() == Https.OFFERED) {
      member.say(
          "Clients may also use plain HTTP at the same port; --no-accept-plain ends that.\n");
    }
    if (member.unit().isPresent()) {
      operator();
    }
    if (Files.exists(home.keyFile())) {
      member.say(
          "The key file is " + KeyFileAdvice.about(home.keyFile(), home.machine().paths()) + ".\n");
    }
    member.say("Save the cluster's secrets and keys: martlet cluster backup FILE\n");
    if (!runs) {
      member.say("Start this machine's server: " + member.serveCommand() + "\n");
    }
    Invitation invitation =
        Invitation.of(home, InstantSource.system().instant().plus(Invitation.USUAL));
    member.say(invitation.forManyMachines());
    member.say("When all machines have joined, run this on any of them: martlet cluster apply");
  }

  private void operator() throws IOException {
    try (UserApi api = UserApi.asCluster(home.clusterFile())) {
      if (api.hasUser(OPERATOR)) {
        member.say(
            "The operator is %1$s. If the password is lost: martlet users reset-password %1$s\n"
                .formatted(OPERATOR));
      } else {
        String key =
            api.createUser(OPERATOR, List.of(".admin", ".reseller_admin"), Optional.empty());
        String text =
            """
            Sign in to the console as this operator. Save the password, which is shown only once:

              user        %s
              key         %s
            """
                .formatted(OPERATOR, key);
        member.say(TerminalSecrets.firstPassword(home, OPERATOR, text));
      }
    } catch (UserApi.Refused e) {
      throw new UserMistake(
          "cannot create the operator: " + e.getMessage() + ". Repeat this command", e);
    }
  }
}
