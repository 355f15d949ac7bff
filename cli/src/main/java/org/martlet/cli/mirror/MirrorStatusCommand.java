package org.martlet.cli.mirror;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.cli.options.GivenBucket;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.InflowStatus;
import org.martlet.common.mirror.MirrorStatus;
import org.martlet.common.mirror.MirrorStatus.MirrorState;
import org.martlet.control.operator.Sheet;
import org.martlet.proxyserver.jobs.MirrorRequests;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet mirror status`.
@Command(
    name = "status",
    mixinStandardHelpOptions = true,
    description = {
      "Show the mirrors from and to this cluster, their backlogs, and what they cannot send."
    },
    footer = {
      "",
      "Exit code: 0 shown; 1 refused, or with --wait, a mirror cannot get in sync; 2 the command line is wrong, or no answer."
    })
final class MirrorStatusCommand extends MirrorSubcommand {
  @Parameters(paramLabel = GivenBucket.LABEL, arity = "0..1", description = BUCKET)
  private Optional<String> bucket = Optional.empty();

  @Option(names = "--wait", description = "Wait until all is sent, or a mirror cannot go on.")
  private boolean waits;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  /// @param acceptsRemovals only for one bucket
  record Found(
      List<MirrorStatus> sending,
      List<InflowStatus> receiving,
      Optional<Boolean> acceptsRemovals) {}

  @Override
  void run(UserApi api, PrintWriter out) throws Refused {
    Found found = read(api);
    while (waits
        && found.sending.stream()
            .map(MirrorStatus::state)
            .anyMatch(List.of(MirrorState.CATCHING_UP, MirrorState.SENDING)::contains)) {
      pause();
      found = read(api);
    }
    out.print(json ? Json.text(found) + "\n" : text(found));
    if (waits && found.sending.isEmpty()) {
      throw new Refused(404, "nothing is replicated from here: wait at the source");
    }
    if (waits && found.sending.stream().anyMatch(one -> one.state() != MirrorState.IN_SYNC)) {
      throw new Refused(409, "not everything has arrived");
    }
  }

  private Found read(UserApi api) throws Refused {
    if (bucket.isPresent()) {
      var one = api.call(MirrorRequests.SHOW, parse(bucket.get()));
      return new Found(one.sending(), one.receiving(), Optional.of(one.acceptsRemovals()));
    }
    Found all = new Found(new ArrayList<>(), new ArrayList<>(), Optional.empty());
    for (Optional<String> next = Optional.of(""); next.isPresent(); ) {
      var page = api.call(MirrorRequests.LIST, new MirrorRequests.MirrorsAfter(next.get()));
      all.sending.addAll(page.sending());
      all.receiving.addAll(page.receiving());
      next = page.next();
    }
    return all;
  }

  private static String text(Found found) {
    Sheet sheet = new Sheet();
    MirrorSheet.addSending(sheet, found.sending);
    found.sending.forEach(one -> MirrorSheet.addDetails(sheet, one));
    MirrorSheet.addReceiving(sheet, found.receiving);
    return (sheet.toString().isEmpty() ? "No mirrors.\n" : sheet.toString())
        + (found.acceptsRemovals.orElse(false) ? "Sources may remove versions here.\n" : "");
  }
}
