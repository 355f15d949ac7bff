package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.martlet.control.operator.Sheet;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.auth.federation.IdentityRequests;
import org.martlet.proxyserver.auth.federation.IdentityRequests.Revoke;
import org.martlet.proxyserver.auth.federation.IdentityRequests.Revoked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `martlet identity revoke`.
@Command(
    name = "revoke",
    mixinStandardHelpOptions = true,
    description = {
      "End all temporary keys of a user; for an external user, also tokens and console sessions.",
      "The user can get new ones, unless you revoke the access key or lock the user at the provider."
    },
    footer = {"", UserCommand.EXIT_CODES})
final class IdentityRevokeCommand extends LoginCommand {
  @Parameters(
      paramLabel = "ACCOUNT:USER",
      arity = "1..*",
      description = "As in the logs: photos:ann, photos:ann@corp.")
  private List<String> users = new ArrayList<>();

  @Override
  void run(UserApi api, PrintWriter out) throws UserApi.Refused {
    for (String user : users) {
      Revoked done = api.call(IdentityRequests.REVOKE, None.NONE, new Revoke(user));
      out.println("the sessions of " + Sheet.shown(done.subject()) + " are revoked");
      done.warning().ifPresent(text -> err().println("warning: " + Sheet.shown(text)));
    }
  }
}
