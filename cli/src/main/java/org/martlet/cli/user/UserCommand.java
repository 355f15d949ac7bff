package org.martlet.cli.user;

import java.io.PrintWriter;
import java.util.List;
import org.martlet.control.operator.Sheet;
import org.martlet.proxyserver.auth.GroupNames;

/// A command that connects to a proxy once.
abstract class UserCommand extends ApiCommand {
  /// The user and the server.
  abstract Login login();

  abstract void run(UserApi api, PrintWriter out) throws UserApi.Refused;

  @Override
  protected final void run(PrintWriter out) throws UserApi.Refused {
    try (UserApi api = login().open()) {
      run(api, out);
    }
  }

  /// Warns of groups that give no rights although they are probably meant to.
  final void warnOf(List<String> groups) {
    GroupNames.doubts(groups).forEach(doubt -> err().println("warning: " + doubt));
  }

  final void warn(String subject, List<String> warnings) {
    warnings.forEach(text -> err().println(Sheet.shown("warning: " + subject + ": " + text)));
  }
}
