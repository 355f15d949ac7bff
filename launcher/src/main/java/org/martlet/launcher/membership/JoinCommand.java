package org.martlet.launcher.membership;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.terminal.TerminalSecrets;
import org.martlet.cli.user.GivenFile;
import org.martlet.common.http.Endpoint;
import org.martlet.control.admission.Credential;
import org.martlet.control.admission.JoinClient;
import org.martlet.control.admission.JoinSecret;
import org.martlet.control.admission.JoinToken;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet cluster join`.
@Command(
    name = "join",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Add this machine to a cluster.",
      "It gets the cluster's secrets and a certificate, and its disks wait for martlet cluster"
          + " apply. Where systemd runs, this starts martlet.service."
    },
    footer = {
      "",
      "Instead of a token, all machines can have the same MARTLET_JOIN_SECRET, or",
      "MARTLET_JOIN_SECRET_FILE. With --serve, this waits until a machine answers."
    })
public final class JoinCommand extends MemberCommand {
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final int MAX_FILE_BYTES = 4096;

  @Parameters(
      index = "0",
      paramLabel = "ADDRESS",
      description = "A machine of the cluster: HOST or HOST:STORAGE_PORT; several with commas.")
  private String addresses = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "TOKEN",
      description =
          "From martlet cluster init or invite. Other users can see arguments, so the token ends"
              + " with this command. Leave it out to be asked for it.")
  private @Nullable String token;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "A file with the token; - for standard input.")
  private @Nullable String tokenFile;

  @Override
  Finish setUp(NewMember member, Optional<JoinSecret> secret) throws IOException {
    List<Endpoint> members = members();
    Optional<JoinToken> given = token();
    Joining joining = new Joining(member);
    boolean isNew = !member.home().exists();
    if (isNew) {
      Credential credential =
          given
              .<Credential>map(one -> one)
              .or(() -> secret)
              .or(() -> TerminalSecrets.ask("Join token: ").map(JoinCommand::parse))
              .orElseThrow(JoinCommand::noToken);
      enter(member, joining, members, credential);
    } else {
      joining.resume(given);
    }
    joining.setUp(isNew || member.options().serve());
    return joining::finish;
  }

  /// Withdraws a token that other users could see in the process list, in either place.
  @Override
  void afterSetUp(PrintWriter out) {
    String text = JoinToken.resembles(addresses) ? addresses : String.valueOf(token);
    JoinToken seen;
    try {
      seen = JoinToken.parse(text);
    } catch (IllegalArgumentException noToken) {
      return;
    }
    if (seen.expiry().isAfter(Instant.now())) {
      out.println(
          JoinClient.withdraw(seen)
              .map(why -> "The token was an argument, and could not be withdrawn at " + why)
              .orElse(
                  "The token was an argument, so it has ended; martlet cluster invite makes another."));
      out.flush();
    }
  }

  private static void enter(
      NewMember member, Joining joining, List<Endpoint> members, Credential credential)
      throws IOException {
    Set<String> told = new HashSet<>();
    while (true) {
      List<String> reasons = joining.enter(members, credential);
      if (reasons.isEmpty()) {
        return;
      }
      if (!member.options().serve()) {
        throw Joining.cannotJoin(reasons);
      }
      reasons.stream().filter(told::add).forEach(reason -> member.say("Waiting for " + reason));
      if (credential instanceof JoinSecret secret
          && member.disks().stream().noneMatch(KeptDisks::holdsData)) {
        new NewMachineProbe(secret).answerFor(PAUSE, member.listeningAddress());
      } else {
        Pause.of(PAUSE);
      }
    }
  }

  private List<Endpoint> members() {
    if (JoinToken.resembles(addresses)) {
      throw new UserMistake("the address comes first: martlet cluster join ADDRESS TOKEN");
    }
    return Arrays.stream(addresses.split(",", -1)).map(Addresses::member).toList();
  }

  private Optional<JoinToken> token() {
    if (token != null && tokenFile != null) {
      throw new UserMistake("give TOKEN or --token-file, not both");
    }
    return Optional.ofNullable(
            tokenFile == null
                ? token
                : GivenFile.text(tokenFile, "cannot read the file of --token-file", MAX_FILE_BYTES))
        .map(JoinCommand::parse);
  }

  private static JoinToken parse(String text) {
    try {
      return JoinToken.parse(text);
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  private static UserMistake noToken() {
    return new UserMistake(
        "the token is missing: martlet cluster invite, on a machine of the cluster, prints one."
            + " Without a terminal, give it with --token-file");
  }
}
