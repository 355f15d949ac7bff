package org.martlet.cli.mirror;

import java.io.PrintWriter;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.json.Json;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.jobs.mirror.Verification;
import org.martlet.proxyserver.jobs.MirrorRequests;
import org.martlet.proxyserver.jobs.MirrorRequests.OneMirror;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `martlet mirror verify`.
@Command(
    name = "verify",
    mixinStandardHelpOptions = true,
    description = {
      "Compare every version with the destination. It changes neither side.",
      "The comparison runs in the cluster, and goes on if you leave."
    },
    footer = {
      "",
      "Exit code: 0 equal; 1 refused, or versions are missing or differ; 2 the command line is wrong, or no answer."
    })
final class MirrorVerifyCommand extends MirrorSubcommand {
  @Mixin private MirrorChoice choice = new MirrorChoice();

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Override
  void run(UserApi api, PrintWriter out) throws Refused {
    Verification result = await(api, choice.find(api));
    if (json) {
      out.println(Json.text(result));
    } else {
      show(result, out);
    }
    requireDone(result);
    if (result.problems() > 0) {
      throw new Refused(
          409, "the sides differ. 'martlet mirror resync' sends what the destination lacks");
    }
  }

  /// Returns when the comparison is done, or cannot go on.
  static Verification await(UserApi api, OneMirror mirror) throws Refused {
    Verification state = api.call(MirrorRequests.VERIFY, mirror);
    while (!state.done() && state.waiting().isEmpty()) {
      pause();
      state = api.call(MirrorRequests.VERIFICATION, mirror);
    }
    return state;
  }

  static void requireDone(Verification result) throws Refused {
    if (!result.done()) {
      throw new Refused(503, Sheet.shown("the comparison waits. " + result.waiting()));
    }
  }

  static void show(Verification result, PrintWriter out) {
    result.findings().forEach(finding -> out.println(Sheet.shown(finding.inWords())));
    if (!result.done()) {
      return;
    }
    out.println(
        "%s compared, %s missing or different, %s changed or removed at the destination"
            .formatted(
                Words.count(result.seen()),
                Words.count(result.problems()),
                Words.count(result.changedThere())));
  }
}
