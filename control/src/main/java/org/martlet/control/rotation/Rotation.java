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
import org.martlet.control.operator.UserMistake;
import org.martlet.control.rotation.RotationStep.Act;
import org.martlet.control.rotation.RotationStep.Part;
import org.martlet.control.rotation.RotationStep.State;

/// Leads all machines of a cluster through a change of its secret or its authority. It stores
/// nothing: after an interruption the cluster serves, and running it again completes the change.
///
/// - Errors: a [UserMistake].
/// - Threads: one; blocks.
public final class Rotation {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /// Requests that were signed just before the change still arrive.
  private static final Duration LEAST_GRACE = Duration.ofSeconds(15);

  private static final String AGAIN =
      "The cluster goes on serving. Run this command again when that is mended";

  private static final String INTERRUPTED = "An earlier change was interrupted, and is completed.";

  private static final String NOTHING_NEW =
      "This run has made nothing new. After a leak, run the command once more.";

  /// What each machine has answered last.
  private final Map<Endpoint, State> states = new LinkedHashMap<>();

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
    look();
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
    if (!unfinished(Part.SECRET).isEmpty()) {
      boolean sealing = !unfinished(Part.SEALING_KEY).isEmpty();
      progress.accept(INTERRUPTED);
      Instant end = give(interruptedSecret(), sealing ? own.newestSealingKey() : "", grace);
      if (sealing || !withSealingKey) {
        progress.accept(NOTHING_NEW);
        return end;
      }
    } else if (states.values().stream().map(State::secret).distinct().count() > 1) {
      throw differing();
    }
    if (withSealingKey && own.needsOtherSealingKey()) {
      throw new UserMistake(
          "other_sealing_key is still in use, and a new sealing key would replace it: remove it from"
              + " cluster.toml on all machines when nothing needs it, or leave out --sealing-key");
    }
    if (own.endOfOldSecret().isPresent()) {
      progress.accept("The secret before the present one ends now, and so do its tokens.");
    }
    return give(NewSecret.random(), withSealingKey ? NewSecret.random() : "", grace);
  }

  private List<State> unfinished(Part part) {
    return states.values().stream().filter(state -> state.unfinished().contains(part)).toList();
  }

  private String interruptedSecret() throws IOException {
    String secret = own.newestSecret();
    String digest = HomeSecrets.digest(secret);
    if (!unfinished(Part.SECRET).stream().allMatch(state -> state.secret().equals(digest))) {
      throw differing();
    }
    return secret;
  }

  /// @param sealingKey empty if it stays
  private Instant give(String secret, String sealingKey, Duration grace) {
    take(RotationStep.ofSecrets(Act.ACCEPT_SECRET, secret, sealingKey), AGAIN);
    progress.accept("All machines accept the new secret.");
    take(RotationStep.ofSecrets(Act.USE_SECRET, secret, sealingKey), AGAIN);
    progress.accept("All machines sign with it.");
    if (!sealingKey.isEmpty()) {
      Cluster cluster = ServerFiles.cluster(home.clusterFile());
      try (NodeClient client = new NodeClient(cluster, PATIENCE)) {
        new SharedSettings(cluster, client).sealAgain();
      }
    }
    Instant end =
        Instant.now().plus(Comparators.max(grace, LEAST_GRACE)).truncatedTo(ChronoUnit.SECONDS);
    take(new RotationStep(Act.END_OLD_SECRET, "", "", "", Optional.of(end), ""), AGAIN);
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
    Authority present = Authority.of(home);
    String key = own.state().authority();
    // One more authority would lock out the clients that have only the first one.
    boolean goesOn =
        unfinished(Part.AUTHORITY).stream().anyMatch(state -> state.authority().equals(key));
    if (goesOn) {
      progress.accept(INTERRUPTED);
    }
    Authority.Successor next =
        goesOn ? present.asSuccessor(home) : present.successor(Instant.now());
    take(step(Act.TRUST_AUTHORITY, next), AGAIN);
    progress.accept("All machines trust the new certificate authority.");
    take(step(Act.USE_AUTHORITY, next), AGAIN);
    progress.accept("All machines have a certificate from it.");
    take(step(Act.END_OLD_AUTHORITY, next), AGAIN);
    progress.accept("No machine trusts the old one.");
    if (goesOn) {
      progress.accept(NOTHING_NEW);
    }
  }

  private static RotationStep step(Act act, Authority.Successor next) {
    return new RotationStep(
        act, next.key().reveal(), "", next.certificates(), Optional.empty(), "");
  }

  private void look() {
    if (!ServerFiles.cluster(home.clusterFile()).separateProxies().isEmpty()) {
      throw new UserMistake(
          "cluster.toml names proxies that run by themselves, whose files this command cannot"
              + " change: see docs/run/security.md. Nothing was changed");
    }
    take(
        RotationStep.TELL,
        "Nothing was changed. All machines must run martlet serve, or they would"
            + " be locked out: start them, or remove them from the cluster");
  }

  /// Reads this machine's files anew, since the step before has changed them. All commands visit
  /// the machines in one order, so that of two which run at once, the first machine stops one.
  private void take(RotationStep step, String advice) {
    Cluster cluster = ServerFiles.cluster(home.clusterFile());
    try (NodeClient client = new NodeClient(cluster, PATIENCE)) {
      List<Endpoint> machines =
          new LayoutStore(cluster, client)
              .withoutMajority().read().living().stream()
                  .map(Member::endpoint)
                  .sorted(Comparator.comparing(Endpoint::toString))
                  .toList();
      if (step.act() != Act.TELL && !states.keySet().containsAll(machines)) {
        throw new UserMistake("a machine has joined meanwhile: run this command again");
      }
      for (Endpoint machine : machines) {
        RotationStep next = Optional.ofNullable(states.get(machine)).map(step::after).orElse(step);
        byte[] body = RotationPage.body(next, cluster.config().common());
        NodeClient.Reply reply =
            NodeClient.reply(
                client.send(machine, "POST", RotationPage.target(body), new Headers(), body),
                System.nanoTime() + PATIENCE.toNanos(),
                1 << 16);
        if (reply.fault() != null) {
          throw new UserMistake("%s: %s\n%s".formatted(machine, reply.fault(), advice));
        }
        states.put(machine, Json.read(reply.body(), State.class));
      }
    }
  }
}
