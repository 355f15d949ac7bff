package org.martlet.launcher.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.user.GivenFile;
import org.martlet.common.http.Endpoint;
import org.martlet.control.admission.Credential;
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
      description = "From martlet cluster init or invite.")
  private @Nullable String token;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "A file with the token; - for standard input. Other users can see arguments.")
  private @Nullable String tokenFile;

  @Override
  Finish setUp(NewMember member, Optional<JoinSecret> secret) throws IOException {
    List<Endpoint> members = members();
    Optional<JoinToken> given = token();
    Joining joining = new Joining(member);
    boolean isNew = !member.home().exists();
    if (isNew) {
      Credential credential =
          given.<Credential>map(one -> one).or(() -> secret).orElseThrow(JoinCommand::noToken);
      enter(member, joining, members, credential);
    } else {
      joining.resume(given);
    }
    joining.setUp(isNew || member.options().serve());
    return joining::finish;
  }

  private static void enter(
      NewMember member, Joining joining, List<Endpoint> members, Credential credential)
      throws IOException {
    List<String> told = List.of();
    while (true) {
      List<String> reasons = joining.enter(members, credential);
      if (reasons.isEmpty()) {
        return;
      }
      if (!member.options().serve()) {
        throw Joining.cannotJoin(reasons);
      }
      if (!reasons.equals(told)) {
        reasons.forEach(reason -> member.say("Waiting for " + reason));
        told = reasons;
      }
      Pause.of(PAUSE);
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
    try {
      return Optional.ofNullable(
              tokenFile == null
                  ? token
                  : GivenFile.text(
                      tokenFile, "cannot read the file of --token-file", MAX_FILE_BYTES))
          .map(JoinToken::parse);
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  private static UserMistake noToken() {
    return new UserMistake(
        "the token is missing: martlet cluster invite, on a machine of the cluster, prints the"
            + " whole command");
  }
}
