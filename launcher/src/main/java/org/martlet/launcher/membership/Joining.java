package org.martlet.launcher.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.Endpoint;
import org.martlet.control.admission.Authority;
import org.martlet.control.admission.Credential;
import org.martlet.control.admission.JoinClient;
import org.martlet.control.admission.JoinResponse;
import org.martlet.control.admission.JoinToken;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Readdressing;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Machine;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.serve.Setup;

/// Makes this machine part of a cluster that exists. Only the first step needs a token: once the
/// machine has a home, it signs with the cluster's secret.
final class Joining {
  private static final Duration ANSWER = Duration.ofSeconds(15);

  private final NewMember member;
  private final Home home;

  Joining(NewMember member) {
    this.member = member;
    this.home = member.home();
  }

  /// Asks one machine after the other, and makes the home if one admits this machine.
  ///
  /// @return why each of them is absent; empty if this machine has a home now
  /// @throws UserMistake if none admits it, and one of them belongs to a cluster
  List<String> enter(List<Endpoint> members, Credential credential) throws IOException {
    List<String> reasons = new ArrayList<>();
    boolean denied = false;
    for (Endpoint other : members) {
      switch (new JoinClient(other).ask(credential)) {
        case JoinClient.Admitted admitted -> {
          settle(admitted.response(), other);
          return List.of();
        }
        case JoinClient.Absent absent -> reasons.add(other + ": " + absent.why());
        case JoinClient.Denied refusal -> {
          reasons.add(other + ": " + refusal.why());
          denied = true;
        }
      }
    }
    if (denied) {
      throw cannotJoin(reasons);
    }
    return reasons;
  }

  static UserMistake cannotJoin(List<String> reasons) {
    return new UserMistake("cannot join at " + String.join("\n  nor at ", reasons));
  }

  private void settle(JoinResponse response, Endpoint through) throws IOException {
    Homecoming homecoming = new Homecoming(member, response, new Readdressing(Map.of()));
    Optional<Machine> former = homecoming.recordedMachine();
    if (former.isPresent()) {
      comeBack(homecoming, former.get());
    } else {
      settleAnew(response, through, homecoming.unrecordedDirectories());
    }
    homecoming.advise();
  }

  private void comeBack(Homecoming homecoming, Machine former) throws IOException {
    homecoming.restore(former);
    member.certify();
    Endpoint own = former.network().storage(RingKind.OBJECT);
    String address = member.options().network().address().orElse(own.host());
    if (!address.equals(own.host())) {
      new Relocation(home, new Readdressing(Map.of(own.toString(), address)), false).run();
    }
    Machine machine = home.machine();
    for (Path disk : homecoming.unrecordedDirectories()) {
      if (!KeptDisks.holdsData(disk)) {
        machine = Disks.add(home, machine, disk);
      }
    }
    home.save(
        machine
            .with(member.options().network().applyToKnown(machine.network()))
            .inZone(member.options().zone().or(former::zone)));
  }

  /// @param disks empty ones, or those of an earlier release
  private void settleAnew(JoinResponse response, Endpoint through, List<Path> disks)
      throws IOException {
    if (disks.isEmpty()) {
      throw new UserMistake(
          "these disks hold data of other machines. Join with an empty disk beside them, and then move each with martlet disk add. To put this machine in the place of one of those, see martlet cluster restore. Nothing was changed");
    }
    boolean given = member.options().network().address().isPresent();
    Network network =
        member
            .network(given ? Network.ALONE : Network.ALONE.at(Addresses.ownTowards(through)))
            .with(response.https());
    if (Network.isLoopback(network.address())
        && response.layout().members().stream().noneMatch(m -> Network.isLoopback(m.address()))) {
      throw new UserMistake(
          "the other machines cannot reach this one at %s: give another --address"
              .formatted(network.address()));
    }
    member.check(network);
    Optional<Member> known = response.layout().member(network.storage(RingKind.OBJECT));
    KeptDisks.check(disks, known);
    Optional<String> formerZone =
        known.map(one -> one.zone().name()).filter(name -> !name.isEmpty());
    response.storeIn(home);
    Setup.join(home, network, member.options().zone().or(() -> formerZone), disks);
  }

  /// For a machine that has a home: checks that it is in the wanted cluster.
  void resume(Optional<JoinToken> token) throws IOException {
    member.catchUp();
    if (!home.hasAuthority()) {
      throw new UserMistake(
          "this machine has a store of its own in %s, and two stores cannot be merged. To grow this one: martlet cluster init. To join, keep these disks as they are, and name other disks and another home"
              .formatted(home.root()));
    }
    if (token.isPresent() && !token.get().isOf(Authority.of(home).certificate())) {
      throw new UserMistake(
          "this machine belongs to another cluster than the token: see %s. To join, keep these disks as they are, and name other disks and another home"
              .formatted(home.root()));
    }
    member.follow(member.network(home.machine().network()));
    if (member.options().zone().isPresent()) {
      home.change(machine -> machine.inZone(member.options().zone()));
    }
  }

  /// Completes the home, and enters the machine in the cluster's record; it starts no server.
  ///
  /// @param trustCopy whether it is enough that the home's copy of the record has the machine: the
  ///     cluster may need this machine's server to read the record
  void setUp(boolean trustCopy) throws IOException {
    member.certify();
    Layout copy = member.record();
    if (!trustCopy || !LayoutFormat.same(copy, entered(copy, Setup.member(home, home.machine())))) {
      report();
    }
  }

  private Layout entered(Layout layout, Member own) {
    return member.options().location().applyTo(layout.with(own), own.endpoint());
  }

  private void report() throws IOException {
    Member own = Setup.member(home, home.machine());
    Cluster cluster = ServerFiles.cluster(home.clusterFile());
    try (NodeClient client = new NodeClient(cluster, ANSWER)) {
      Layout stored = new LayoutStore(cluster, client).change(layout -> entered(layout, own));
      if (!home.isServed()) {
        new LayoutFile(home.rings()).write(stored);
      }
    }
  }

  /// Starts the server where systemd can, and says how to go on.
  void finish() throws IOException {
    Endpoint own = home.machine().network().storage(RingKind.OBJECT);
    boolean runs = member.start(Addresses.text(own) + " has joined the cluster.");
    if (!runs) {
      member.say("Start this machine's server: " + member.serveCommand());
    }
    Layout copy = member.record();
    if (copy.member(own).filter(copy::isInRings).isEmpty()) {
      member.say("When all new machines have joined, give them data: martlet cluster apply");
    }
  }
}
