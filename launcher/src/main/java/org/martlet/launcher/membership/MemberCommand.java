package org.martlet.launcher.membership;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.runtime.Failures;
import org.martlet.control.admission.JoinSecret;
import org.martlet.control.log.Logging;
import org.martlet.control.machine.DiskPatterns;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.serve.MachineServer;
import org.martlet.launcher.serve.VerboseOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/// A command that sets this machine up, and then starts its server or becomes it.
abstract class MemberCommand implements Callable<Integer> {
  @Option(
      names = "--disk",
      paramLabel = "DIR",
      description = "The directory of a disk. Default: all that are mounted under /srv/martlet.")
  private List<Path> disks = List.of();

  @Mixin private MemberOptions options = new MemberOptions();
  @Mixin private VerboseOption verbose = new VerboseOption();
  @ParentCommand private @Nullable Supplier<MachineServer> server;
  @Spec private CommandSpec spec = CommandSpec.create();

  /// What is left to do unless this process becomes the server.
  interface Finish {
    void run() throws IOException;
  }

  /// Writes the home.
  abstract Finish setUp(NewMember member, Optional<JoinSecret> secret) throws IOException;

  /// Disks that the command line names in another way.
  List<Path> moreDisks() {
    return List.of();
  }

  /// Runs when the set-up has ended, whether it has succeeded or not.
  void afterSetUp(PrintWriter out) {}

  @Override
  public final Integer call() {
    Logging.quiet();
    PrintWriter out = spec.commandLine().getOut();
    try {
      NewMember member;
      Finish finish;
      try {
        Optional<JoinSecret> secret = JoinSecret.in(System.getenv());
        List<Path> named =
            DiskPatterns.expand(Stream.concat(moreDisks().stream(), disks.stream()).toList());
        if (options.serve()) {
          requireNonNull(server).get().checkVariables();
        }
        member = NewMember.of(named, options, out);
        finish = setUp(member, secret);
      } finally {
        afterSetUp(out);
      }
      options.fast().applyTo(member.home());
      if (options.serve()) {
        requireNonNull(server).get().run(member.home(), verbose, out);
      } else {
        finish.run();
      }
      return 0;
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }
}
