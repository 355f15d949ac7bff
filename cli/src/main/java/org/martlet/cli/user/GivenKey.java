package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.control.operator.Sheet;
import org.martlet.proxyserver.auth.api.UserRequests.User;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/// The password of a user. The operator can choose it, but not as an argument, because everybody
/// on a machine can see those.
final class GivenKey {
  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "A file with the password, in one line; - for standard input. Default: Martlet makes one, and"
              + " shows it this once.")
  private @Nullable String file;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  void readFrom(String given) {
    file = given;
  }

  Optional<String> read() {
    return Optional.ofNullable(file).map(name -> GivenFile.line("--password-file", name));
  }

  boolean isJson() {
    return json;
  }

  /// Prints what the server answered.
  ///
  /// @param done what has happened to the user
  void print(UserApi api, JsonNode answer, String done, PrintWriter out) {
    if (json) {
      out.println(answer);
      return;
    }
    User user = api.read(answer, User.class);
    String more = user.key().isEmpty() ? "" : "; the password is shown only this once:";
    out.println(Sheet.shown(user.user()) + " " + done + more);
    user.key().ifPresent(key -> out.println(Sheet.shown(key)));
  }
}
