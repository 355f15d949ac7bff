package org.martlet.cli.imports;

import java.io.PrintWriter;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.NamedLogin;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// A command about the import from one remote.
abstract class ImportSubcommand extends ApiCommand {
  static final String CODES =
      "Exit code: 0 done; 1 refused, or objects have failed, are missing or differ; 2 the command line is wrong, or no answer.";

  @Parameters(paramLabel = "REMOTE", description = "As in 'martlet remote list'.")
  private String remote = "";

  @Mixin private NamedLogin login = new NamedLogin();
  @Spec private CommandSpec command = CommandSpec.create();

  abstract void run(ImportApi api, PrintWriter out) throws Refused;

  @Override
  protected final void run(PrintWriter out) throws Refused {
    // These would go to the import of archives, and a --dry-run must never be passed over.
    if (!command.parent().commandLine().getParseResult().matchedArgs().isEmpty()) {
      throw new UserMistake("write all options after 'import " + command.name() + "'");
    }
    try (UserApi api = login.open()) {
      run(new ImportApi(api, remote), out);
    }
  }
}
