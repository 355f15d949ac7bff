package org.martlet.cli.mirror;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.PrintWriter;
import java.time.Duration;
import org.martlet.cli.options.GivenBucket;
import org.martlet.cli.terminal.Confirmation;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.NamedLogin;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.control.operator.Sheet;
import org.martlet.proxyserver.jobs.MirrorRequests.MirroredBucket;
import picocli.CommandLine.Mixin;

/// A command about mirrors, which an operator sends to a proxy.
abstract class MirrorSubcommand extends ApiCommand {
  static final String BUCKET = "ACCOUNT/BUCKET, or a bucket of the account main.";

  private static final Duration POLL = Duration.ofMillis(500);

  @Mixin private NamedLogin login = new NamedLogin();

  abstract void run(UserApi api, PrintWriter out) throws Refused;

  @Override
  protected final void run(PrintWriter out) throws Refused {
    try (UserApi api = login.open()) {
      run(api, out);
    } finally {
      out.flush();
    }
  }

  static MirroredBucket parse(String bucket) {
    GivenBucket name = GivenBucket.parse(bucket);
    return new MirroredBucket(name.account().orElse(GivenBucket.FIRST_ACCOUNT), name.bucket());
  }

  static void confirm(boolean yes, PrintWriter out, String consequence) {
    if (!yes) {
      out.print(Sheet.wrapped("", consequence, ""));
      out.flush();
      Confirmation.ask();
    }
  }

  static void pause() {
    Uninterruptibles.sleepUninterruptibly(POLL);
  }
}
