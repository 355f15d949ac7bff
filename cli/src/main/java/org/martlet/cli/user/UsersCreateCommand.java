package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.martlet.control.operator.Sheet;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.auth.api.UserRequests;
import org.martlet.proxyserver.auth.api.UserRequests.NewUser;
import org.martlet.proxyserver.auth.keys.KeyPair;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// `martlet users create`.
@Command(
    name = "create",
    mixinStandardHelpOptions = true,
    description = "Create a user, who can log in at once through every proxy.",
    footer = {
      "",
      "eval \"$(martlet users create photos:ann --owner --s3-key)\"",
      "",
      UserCommand.EXIT_CODES
    })
final class UsersCreateCommand extends LoginCommand {
  @Parameters(
      paramLabel = "[ACCOUNT:]USER",
      description =
          "The name for logging in. For the first user of a new account, include ACCOUNT.")
  private String name = "";

  @Option(
      names = "--group",
      paramLabel = "NAME",
      description =
          "Members of .admin own the account, members of .reseller_admin own all accounts, and members of .reseller_reader can read all accounts. Other"
              + " names are for ACLs. Can be repeated.")
  private List<String> groups = new ArrayList<>();

  @Option(
      names = "--keep-access-keys",
      description =
          "Let the new user inherit the access keys and the grants of an earlier user with this name. For operators.")
  private boolean keepAccessKeys;

  @Option(names = "--owner", description = "The user owns the account: the group .admin.")
  private boolean owner;

  @Option(
      names = "--operator",
      description = "The user owns all accounts, and manages users: the group .reseller_admin.")
  private boolean operator;

  @Option(
      names = "--s3-key",
      description =
          "Also make an access key, and print it as environment variables for S3 clients, ready for eval.")
  private boolean s3Key;

  @Option(names = "--disabled", description = "The user is refused until you enable it.")
  private boolean disabled;

  @Mixin private GivenKey key = new GivenKey();

  /// Takes `--password-file` under the name that the manual's drill once showed.
  @Option(names = "--key-file", hidden = true)
  void keyFile(String file) {
    key.readFrom(file);
  }

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    String user = new DefaultAccount(api).login(name);
    warnOf(groups);
    List<String> all = new ArrayList<>(groups);
    if (owner) {
      all.add(".admin");
    }
    if (operator) {
      all.add(".reseller_admin");
    }
    NewUser wanted = new NewUser(user, all, key.read(), disabled, keepAccessKeys);
    if (s3Key && api.hasUser(user)) {
      throw new UserApi.Refused(
          409,
          "There is a user %s already. For another S3 key: martlet keys create %s"
              .formatted(user, user));
    }
    JsonNode created = api.callAsSent(UserRequests.CREATE, None.NONE, wanted);
    if (s3Key) {
      printWithS3Key(api, user, created, out);
    } else {
      key.print(api, created, disabled ? "is created, and disabled" : "is created", out);
    }
  }

  /// The log-in key goes to standard error, where it is seen although a shell evaluates the rest.
  private void printWithS3Key(UserApi api, String user, JsonNode created, PrintWriter out)
      throws UserApi.Refused {
    if (!key.isJson()) {
      String state = disabled ? "disabled" : "logs in to the console and Swift's API";
      key.print(api, created, "is created, and " + state, err());
    }
    KeyPair pair = api.createKey(user, "");
    ProxyAddress proxy = api.proxy().address();
    if (key.isJson()) {
      out.println(
          created
              .asObject()
              .put("access_key_id", pair.id())
              .put("secret_access_key", pair.secret())
              .put("endpoint", proxy.url().toString()));
      return;
    }
    out.println("# key of " + Sheet.shown(user) + "; the secret is shown only this once");
    Exports.key(pair, out);
    Exports.endpoint(proxy, out);
  }
}
