package org.martlet.control.rotation;

import com.google.common.collect.Comparators;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Json;
import org.martlet.control.admission.Authority;
import org.martlet.control.change.SharedSettings;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.cluster.NewSecret;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.layout.Member;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.rotation.RotationStep.Act;

/// Leads all machines of a cluster through a change of its secret or its authority. It keeps no
/// state: after an interruption the cluster serves, and running it again completes the change.
///
/// - Errors: a [UserMistake].
/// - Threads: one; blocks.
public final class Rotation {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /// Requests that were signed just before the change still arrive.
  private static final Duration LEAST_GRACE = Duration.ofSeconds(15);

  private static final String AGAIN =
      "The cluster goes on serving. Run this command again when that is mended";

  private final Home home;
  private final HomeSecrets own;
  private final Consumer<String> progress;

  public Rotation(Home home, Consumer<String> progress) {
    this.home = home;
    this.own = new HomeSecrets(home);
    this.progress = progress;
  }

  /// @param grace for so long, machines still accept the old secret, and the tokens that it signed
  /// @param withSealingKey whether the key that seals stored secrets changes, too
  /// @return when the old secret ends
  public Instant changeSecret(Duration grace, boolean withSealingKey) throws IOException {
    Map<Endpoint, RotationStep.State> states = look();
    states.forEach(
        (machine, state) ->
            state
                .obstacle()
                .ifPresent(
                    why -> {
                      throw new UserMistake(
                          "nothing was changed, because on %s, %s. See \"Change the secret\" in docs/run/security.md"
                              .formatted(machine, why));
                    }));
    if (states.values().stream().map(RotationStep.State::secret).distinct().count() > 1) {
      progress.accept("An earlier change was interrupted, and is completed first.");
      RotationStep last = own.unfinished().orElseThrow(Rotation::differing);
      // A machine may have joined meanwhile.
      take(RotationStep.ofSecrets(Act.ACCEPT_SECRET, last.secret(), last.sealingKey()), AGAIN);
      take(last, AGAIN);
    }
    if (withSealingKey && own.needsOtherSealingKey()) {
      throw new UserMistake(
          "other_sealing_key is still in use, and a new sealing key would replace it: remove it from"
              + " cluster.toml on all machines when nothing needs it, or leave out --sealing-key");
    }
    String secret = NewSecret.random();
    String sealingKey = withSealingKey ? NewSecret.random() : "";
    take(RotationStep.ofSecrets(Act.ACCEPT_SECRET, secret, sealingKey), AGAIN);
    progress.accept("All machines accept the new secret.");
    take(RotationStep.ofSecrets(Act.USE_SECRET, secret, sealingKey), AGAIN);
    progress.accept("All machines sign with it.");
    Instant end =
        Instant.now().plus(Comparators.max(grace, LEAST_GRACE)).truncatedTo(ChronoUnit.SECONDS);
    take(new RotationStep(Act.END_OLD_SECRET, "", "", "", Optional.of(end)), AGAIN);
    if (withSealingKey) {
      Cluster cluster = ServerFiles.cluster(home.clusterFile());
      try (NodeClient client = new NodeClient(cluster, PATIENCE)) {
        new SharedSettings(cluster, client).sealAgain();
      }
    }
    return end;
  }

  private static UserMistake differing() {
    return new UserMistake(
        "the machines sign with different secrets: finish that change by hand; martlet secret shows"
            + " where it stands");
  }

  public void changeAuthority() throws IOException {
    if (!home.hasAuthority()) {
      throw new UserMistake("this machine has no certificate authority: cluster init makes one");
    }
    look();
    Authority.Successor next = Authority.of(home).successor(Instant.now());
    take(step(Act.TRUST_AUTHORITY, next), AGAIN);
    progress.accept("All machines trust the new certificate authority.");
    take(step(Act.USE_AUTHORITY, next), AGAIN);
    progress.accept("All machines have a certificate from it.");
    take(step(Act.END_OLD_AUTHORITY, next), AGAIN);
    progress.accept("No machine trusts the old one.");
  }

  private static RotationStep step(Act act, Authority.Successor next) {
    return new RotationStep(act, next.key().reveal(), "", next.certificates(), Optional.empty());
  }

  private Map<Endpoint, RotationStep.State> look() {
    if (!ServerFiles.cluster(home.clusterFile()).separateProxies().isEmpty()) {
      throw new UserMistake(
          "cluster.toml names proxies that run by themselves, whose files this command cannot"
              + " change: see docs/run/security.md. Nothing was changed");
    }
    return take(
        RotationStep.TELL,
        "Nothing was changed. All machines must run martlet serve of this release, or they would"
            + " be locked out: start or upgrade them, or remove them from the cluster");
  }

  /// Reads this machine's files anew, since the step before has changed them. This machine comes
  /// last, so that its files say what all machines have.
  private Map<Endpoint, RotationStep.State> take(RotationStep step, String advice) {
    Cluster cluster = ServerFiles.cluster(home.clusterFile());
    Endpoint here = home.machine().network().storage(RingKind.OBJECT);
    byte[] body = RotationPage.body(step, cluster.config().common());
    Map<Endpoint, RotationStep.State> states = new LinkedHashMap<>();
    try (NodeClient client = new NodeClient(cluster, PATIENCE)) {
      List<Endpoint> machines =
          new LayoutStore(cluster, client)
              .withoutMajority().read().living().stream()
                  .map(Member::endpoint)
                  .sorted(Comparator.comparing(here::equals))
                  .toList();
      for (Endpoint machine : machines) {
        NodeClient.Reply reply =
            NodeClient.reply(
                client.send(machine, "POST", RotationPage.target(body), new Headers(), body),
                System.nanoTime() + PATIENCE.toNanos(),
                1 << 16);
        if (reply.fault() != null) {
          throw new UserMistake("%s: %s\n%s".formatted(machine, reply.fault(), advice));
        }
        states.put(machine, Json.read(reply.body(), RotationStep.State.class));
      }
    }
    return states;
  }
}
