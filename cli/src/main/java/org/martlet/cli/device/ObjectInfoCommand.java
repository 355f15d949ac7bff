package org.martlet.cli.device;

import org.jspecify.annotations.Nullable;
import org.martlet.cli.user.ProxyAccounts;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ObjectFacts;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.state.ObjectKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet object-info`: describes one object on a device, and verifies it.
@Command(
    name = "object-info",
    mixinStandardHelpOptions = true,
    description = {
      "Show what a device has of an object: its record, timestamps and headers, where it is"
          + " stored, whether every checksum is right, and which devices should have it.",
      "If a server has the device open, the command asks that server, with a signed request."
          + " Otherwise it reads the device itself and locks it; a server that starts"
          + " meanwhile opens it afterwards. Nothing is changed."
    },
    footer = {
      "",
      "Exit code: 0 the object is there and sound; 1 it is deleted, absent or damaged; 2 the device"
          + " could not be read."
    })
public final class ObjectInfoCommand extends InfoCommand {
  @Parameters(
      index = "1",
      paramLabel = "/ACCOUNT/BUCKET/KEY",
      description = "The object, not percent-encoded, e.g. /main/photos/cat.jpg.")
  private String name = "";

  @Option(
      names = "--policy-index",
      paramLabel = "INDEX",
      description = "Index of the bucket's storage policy; default: 0.")
  private int policyIndex;

  @Option(
      names = "--fragment",
      paramLabel = "BODY-INDEX",
      description =
          "Show a fragment instead of the record: the body's id as martlet where shows it, a dash, and the index. --policy-index then is that of the body.")
  private @Nullable String fragment;

  @Override
  Outcome run(DeviceRequest request, @Nullable Endpoint onlyServer) {
    Cluster cluster = request.cluster();
    AccountNames accounts = ProxyAccounts.of(cluster);
    ObjectPath path = path(accounts);
    StoragePolicy policy =
        cluster
            .policies()
            .find(policyIndex)
            .orElseThrow(
                () -> new UserMistake("there is no storage policy with index " + policyIndex));
    ObjectHash hash = cluster.hasher().hash(path);
    FragmentName part = fragment(hash);
    ObjectKey key =
        part == null ? ObjectKey.whole(policyIndex, hash) : FragmentRecords.key(policyIndex, part);
    Answer<ObjectFacts> answer =
        request.ask(
            device -> device.inspect(key),
            new LiveServer.Question<>(
                server ->
                    part == null
                        ? server.inspect(path, policyIndex)
                        : server.inspect(part, policyIndex),
                ObjectFacts::device),
            onlyServer);
    ObjectReport report =
        new ObjectReport(
            path.toString(),
            hash.toString(),
            request.directory().toString(),
            request.name(),
            answer.source(),
            answer.facts(),
            part == null
                ? Placement.of(cluster, policy, path, hash, request.signature())
                : Placement.of(cluster, policy, part.body(), request.signature()));
    String doubt =
        answer.facts().state() == ObjectFacts.State.ABSENT ? accounts.doubt(path.account()) : "";
    return new Outcome(report.text(), report, report.complaint() + Sheet.shown(doubt));
  }

  private @Nullable FragmentName fragment(ObjectHash hash) {
    try {
      return fragment == null ? null : FragmentName.parse(hash + "-" + fragment);
    } catch (IllegalArgumentException e) {
      throw new UserMistake(
          "--fragment "
              + fragment
              + " is not a body's id, a dash and an index, such as 1700000000.00000_3426fcc91a96667f-4",
          e);
    }
  }

  private ObjectPath path(AccountNames accounts) {
    String[] names = (name.startsWith("/") ? name : "/" + name).split("/", 4);
    try {
      if (names.length == 4) {
        return ObjectPath.object(accounts.stored(names[1]), names[2], names[3]);
      }
    } catch (IllegalArgumentException e) {
      throw new UserMistake(name + " is not the name of an object: " + e.getMessage(), e);
    }
    throw new UserMistake(name + " is not the name of an object: give /ACCOUNT/BUCKET/KEY");
  }
}
