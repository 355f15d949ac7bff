package org.martlet.cli.mirror;

import java.io.PrintWriter;
import java.util.function.Consumer;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.jobs.mirror.Verification;
import org.martlet.proxyserver.jobs.MirrorRequests;
import org.martlet.proxyserver.jobs.MirrorRequests.OneMirror;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// `martlet mirror verify`.
@Command(
    name = "verify",
    mixinStandardHelpOptions = true,
    description = {
      "Compare every version with the destination. It names each difference, and changes no object.",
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
    OneMirror mirror = choice.find(api);
    Verification result = await(api, mirror);
    if (json) {
      ObjectNode all = Json.MAPPER.valueToTree(result);
      ArrayNode named = all.putArray("named");
      further(api, mirror, result, named::addPOJO);
      out.println(Json.text(all));
    } else {
      show(api, mirror, result, out);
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

  private static void further(
      UserApi api, OneMirror mirror, Verification result, Consumer<MirrorFinding> each)
      throws Refused {
    for (int page = 0; page < result.pages(); page++) {
      api.call(MirrorRequests.REPORT, mirror.page(page)).named().forEach(each);
    }
  }

  static void show(UserApi api, OneMirror mirror, Verification result, PrintWriter out)
      throws Refused {
    Consumer<MirrorFinding> line =
        found ->
            out.println(Sheet.shown(found.name().isEmpty() ? found.reason() : found.inWords()));
    further(api, mirror, result, line);
    result.findings().forEach(line);
    if (!result.done()) {
      return;
    }
    out.println(
        "%s compared, %s missing or different, %s changed or removed at the destination%s%s"
            .formatted(
                Words.count(result.seen() - result.outside()),
                Words.count(result.problems()),
                Words.count(result.changedThere()),
                ifAny(result.leftOut(), "left out"),
                ifAny(result.outside(), "outside the prefixes of the rules")));
  }

  private static String ifAny(long count, String what) {
    return count == 0 ? "" : ", " + Words.count(count) + " " + what;
  }
}
