package org.martlet.cli.encryption;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.NamedLogin;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.ListedKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// The common parts of the commands for scope keys.
@Command(
    mixinStandardHelpOptions = true,
    footer = {
      "",
      "Exit code: 0 done; 1 refused, or a key has a problem; 2 the command line is wrong, or no answer."
    })
abstract class ScopeKeyCommand extends ApiCommand {
  @Mixin private NamedLogin login = new NamedLogin();

  abstract void run(ScopeKeyApi api, PrintWriter out) throws Refused;

  @Override
  protected final void run(PrintWriter out) throws Refused {
    try (UserApi proxy = login.open()) {
      run(new ScopeKeyApi(proxy), out);
    } finally {
      out.flush();
    }
  }

  /// Prints each problem once, with the keys that have it.
  ///
  /// @param others problems of no single key
  /// @param ending the last words, if there is any problem
  final void requireNoProblem(List<ListedKey> keys, List<String> others, String ending)
      throws Refused {
    Map<String, List<ListedKey>> byProblem =
        new TreeMap<>(
            keys.stream().collect(Collectors.groupingBy(key -> key.problem().orElse(""))));
    others.forEach(problem -> byProblem.putIfAbsent(problem, List.of()));
    byProblem.remove("");
    byProblem.forEach(
        (problem, concerned) -> {
          err().println(Sheet.shown("problem: " + problem));
          concerned.forEach(
              key -> err().println(Sheet.shown("  " + key.id() + "  " + key.scope().orElse(""))));
        });
    if (!byProblem.isEmpty()) {
      throw refused(ending);
    }
  }

  static Refused refused(String why) {
    return new Refused(409, why);
  }

  static void say(PrintWriter out, String text) {
    out.print(Sheet.wrapped("", text, ""));
    out.flush();
  }

  /// Such as `2 scope keys`.
  static String count(List<ListedKey> keys, Predicate<ListedKey> which) {
    long number = keys.stream().filter(which).count();
    return Words.count(number) + (number == 1 ? " scope key" : " scope keys");
  }
}
