package org.martlet.cli.remote;

import java.io.PrintWriter;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.NamedLogin;
import org.martlet.cli.user.UserApi;
import picocli.CommandLine.Mixin;

/// A command that an operator sends to a proxy.
abstract class RemoteSubcommand extends ApiCommand {
  @Mixin private NamedLogin login = new NamedLogin();

  abstract void run(UserApi api, PrintWriter out) throws UserApi.Refused;

  @Override
  protected final void run(PrintWriter out) throws UserApi.Refused {
    try (UserApi api = login.open()) {
      run(api, out);
    }
  }
}
