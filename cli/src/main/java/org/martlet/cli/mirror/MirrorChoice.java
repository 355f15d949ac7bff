package org.martlet.cli.mirror;

import java.util.List;
import java.util.Optional;
import org.martlet.cli.options.GivenBucket;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.mirror.MirrorStatus;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.jobs.MirrorRequests;
import org.martlet.proxyserver.jobs.MirrorRequests.MirroredBucket;
import org.martlet.proxyserver.jobs.MirrorRequests.OneMirror;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The arguments that name one mirror.
final class MirrorChoice {
  @Parameters(paramLabel = GivenBucket.LABEL, description = MirrorSubcommand.BUCKET)
  private String bucket = "";

  @Option(
      names = "--to",
      paramLabel = "DESTINATION",
      description = "If the bucket has several mirrors: the destination, remote or id of one.")
  private Optional<String> to = Optional.empty();

  OneMirror find(UserApi api) throws Refused {
    MirroredBucket named = MirrorSubcommand.parse(bucket);
    List<MirrorStatus> all = api.call(MirrorRequests.SHOW, named).sending();
    List<MirrorStatus> meant =
        all.stream()
            .filter(
                one ->
                    to.map(List.of(one.id(), one.destination(), one.remote())::contains)
                        .orElse(true))
            .toList();
    if (all.isEmpty()) {
      throw new Refused(404, bucket + " is not replicated from this cluster");
    }
    if (meant.size() != 1) {
      throw new UserMistake(
          Sheet.shown(
              "--to must name one of: "
                  + String.join(", ", all.stream().map(MirrorStatus::destination).toList())));
    }
    return named.mirror(meant.getFirst().id());
  }
}
