package org.martlet.cli.user;

import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.TimeText;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.auth.api.KeyRequests;
import org.martlet.proxyserver.auth.api.KeyRequests.KeyInfo;
import org.martlet.proxyserver.auth.api.KeyRequests.Made;
import org.martlet.proxyserver.auth.api.KeyRequests.NewKey;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.rights.OwnUsers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// `martlet keys create`.
@Command(
    name = "create",
    mixinStandardHelpOptions = true,
    description = "Make an access key. Its secret is shown only once.",
    footer = {"", UserCommand.EXIT_CODES})
final class KeysCreateCommand extends LoginCommand {
  private static final Duration MAX_LIFE = Duration.ofDays(36_500);

  @Parameters(
      paramLabel = "[ACCOUNT:]USER",
      arity = "0..1",
      description =
          "The user of the key; default: you. Owners can create keys for the users of their account.")
  private @Nullable String user;

  @Option(names = "--description", paramLabel = "TEXT", description = "What the key is for.")
  private String description = "";

  @Option(
      names = "--expires",
      paramLabel = "TIME",
      description =
          "When the key expires, such as 2030-01-31, or after how long, such as 90d; default: never.")
  private @Nullable String expires;

  @Option(names = "--read-only", description = "The key can only read, whatever its user may do.")
  private boolean readOnly;

  @Option(
      names = "--admin",
      description =
          "The key has its user's rights to administer with mc admin, aws iam or the admin API. It cannot be limited, or expire.")
  private boolean admin;

  @Option(
      names = "--policy",
      paramLabel = "NAME|FILE",
      description =
          "The key can only do what both this policy and its user may. A file has a slash in its name or ends in .json; - is standard input. The key keeps a copy.")
  private @Nullable String policy;

  @Option(names = "--disabled", description = "The key is refused until you enable it.")
  private boolean disabled;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    if (user == null && api.isCluster()) {
      throw new UserMistake(
          "whose key? Name the user, or log in: --as ACCOUNT:USER, or ST_USER and ST_KEY");
    }
    if (user != null) {
      user = new DefaultAccount(api).login(user);
    }
    JsonNode answer = api.callAsSent(KeyRequests.CREATE, None.NONE, wanted(api).withAdmin(admin));

    if (json) {
      out.println(answer);
      return;
    }
    Made made = api.read(answer, Made.class);
    KeyInfo key = made.key();
    warn("--policy", key.warnings());
    out.printf(
        "# key of %s%s%s%s%s%s; the secret is shown only this once%n",
        Sheet.shown(key.user()),
        key.admin() ? ", may administer" : "",
        key.readOnly() ? ", read-only" : "",
        disabled ? ", disabled" : "",
        key.policy().isPresent() ? ", limited by a policy" : "",
        key.expires().map(end -> ", until " + Words.date(end)).orElse(""));
    Exports.key(UserApi.pair(made), out);
  }

  private String document(UserApi api, String given) throws UserApi.Refused {
    if (given.equals("-") || given.contains("/") || given.endsWith(".json")) {
      IdentityPolicy policy = MinioExport.one(given);
      // The cluster has the warnings of the document, but not those of its translation.
      List<String> ofDocument = IdentityPolicy.read(policy.text()).warnings();
      warn(
          "--policy", policy.warnings().stream().filter(one -> !ofDocument.contains(one)).toList());
      return policy.text();
    }
    IdentityPolicy builtIn = NamedPolicy.BUILT_IN.get(given);
    return builtIn != null
        ? builtIn.text()
        : new PolicyApi(api, Optional.ofNullable(user).map(OwnUsers::tenantOf)).get(given).policy();
  }

  private NewKey wanted(UserApi api) throws UserApi.Refused {
    Optional<String> limit = policy == null ? Optional.empty() : Optional.of(document(api, policy));
    Optional<String> end = Optional.ofNullable(expires).map(text -> end(text).toString());
    return new NewKey(Optional.ofNullable(user), description, end, readOnly, limit, disabled);
  }

  private static Instant end(String text) {
    Instant now = Instant.now();
    Instant end;
    try {
      end = TimeText.after(now, text);
    } catch (IllegalArgumentException e) {
      throw new UserMistake("--expires: " + e.getMessage(), e);
    }
    if (end.isAfter(now.plus(MAX_LIFE))) {
      throw new UserMistake("--expires: for a key that never ends, leave it out");
    }
    return end;
  }
}
