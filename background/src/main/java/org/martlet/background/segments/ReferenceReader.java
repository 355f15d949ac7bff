package org.martlet.background.segments;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.Majorities;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ManifestAppendix;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.SegmentNames;
import org.martlet.common.protocol.Selection;

/// Reads the references of an object: the entries of a static large object, the prefix of a dynamic
/// one, or the target of a link.
///
/// It reads the state that a majority shows, and also a newer one that only the listing knows of.
/// It needs no key: prefixes and targets are never encrypted, and an encrypted manifest has a
/// [ManifestAppendix].
///
/// - Threads: any; blocks.
final class ReferenceReader {

  private final Backends backends;
  private final Majorities cluster;

  ReferenceReader(Backends backends, Majorities cluster) {
    this.cluster = cluster;
    this.backends = backends;
  }

  /// A reference of an object.
  ///
  /// @param container in the account of the scan
  /// @param name of an object, or the beginning of objects' names
  record Reference(String container, String name, boolean isPrefix) {}

  /// Reports all references of an object; none if it no longer exists.
  ///
  /// @param listed the object's row in its container
  /// @throws ReplicaFault if no majority agrees, or a silent device may have the listed state
  void read(ObjectPath path, int policy, ListedObject listed, Consumer<Reference> to)
      throws ReplicaFault {
    var name = new Ledger.Name(path, policy);
    BackendAnswer agreed = cluster.agreed(name, listed.version());
    Source source = new Source(name, listed, backends.cluster().place(path, policy));
    if (agreed.head().isLive()) {
      tell(source, new Copy(agreed.node().orElseThrow(), agreed.head()), to);
    }
    if (source.isListedOrLater(agreed.head())) {
      return;
    }
    // A write that has no majority may still take effect, even from a handoff.
    for (BackendNode node : source.devices()) {
      BackendAnswer answer = ask(source, node, false, Optional.empty());
      answer.discard();
      if (source.isListedOrLater(answer.head())) {
        tell(source, new Copy(node, answer.head()), to);
        return;
      }
    }
  }

  /// The version that is read.
  private record Source(Ledger.Name name, ListedObject listed, Placement placement) {
    ObjectPath path() {
      return name.path();
    }

    boolean isListedOrLater(ObjectHead head) {
      return head.isMarker() || head.stored().ticks() >= listed.modified().ticks();
    }

    List<BackendNode> devices() {
      List<BackendNode> nodes = new ArrayList<>(placement.members());
      Iterables.limit(placement.ring().handoffs(placement.partition()), placement.replicas())
          .forEach(handoff -> nodes.add(new BackendNode(handoff, placement.partition(), true)));
      return nodes;
    }
  }

  /// A device's copy of the object.
  private record Copy(BackendNode node, ObjectHead head) {}

  /// @param last how many stored bytes to read from the end; empty for all
  private BackendAnswer ask(Source source, BackendNode node, boolean withBody, Optional<Long> last)
      throws ReplicaFault {
    Headers selection =
        Selection.ALL
            .withVersion(Optional.of(source.listed.version()))
            .encode(source.listed.modified(), true);
    last.ifPresent(bytes -> selection.set(RangeRequest.HEADER, "bytes=-" + bytes));
    BackendRequest request =
        BackendRequest.read(
            withBody, selection, source.path(), source.name.policy(), SegmentScan.TRANSACTION);
    return backends.ask(source.placement, node, request);
  }

  private void tell(Source source, Copy copy, Consumer<Reference> to) throws ReplicaFault {
    if (!copy.head.isLive()) {
      return;
    }
    Headers attributes = copy.head.attributes();
    String account = source.path().account();
    reference(attributes.getOr(Attributes.DLO_MANIFEST, ""), true).ifPresent(to);
    boolean isHere =
        PercentCoding.decodeName(attributes.getOr(Attributes.SYMLINK_ACCOUNT, ""))
            .filter(other -> !other.isEmpty() && !other.equals(account))
            .isEmpty();
    if (isHere) {
      reference(attributes.getOr(Attributes.SYMLINK_TARGET, ""), false).ifPresent(to);
    }
    if (attributes.contains(Attributes.SLO_FLAG)) {
      readManifest(source, copy, to);
    }
  }

  /// @param encoded `container/name`, percent-encoded
  private static Optional<Reference> reference(String encoded, boolean isPrefix) {
    String text = PercentCoding.decodeName(encoded).orElse("");
    int slash = text.indexOf('/');
    return slash <= 0
        ? Optional.empty()
        : Optional.of(new Reference(text.substring(0, slash), text.substring(slash + 1), isPrefix));
  }

  private void readManifest(Source source, Copy copy, Consumer<Reference> to) throws ReplicaFault {
    Consumer<SegmentNames.Name> names =
        name -> to.accept(new Reference(name.container(), name.object(), false));
    try {
      if (copy.head.attributes().contains(Attributes.CRYPTO)) {
        readAppendix(source, copy, names);
        return;
      }
      BackendAnswer answer = ask(source, copy.node, true, Optional.empty());
      try (BlockingBody body = content(source, answer, 200)) {
        SegmentNames.read(body.stream(), answer.body().length(), names);
        // Reads the end, so that the connection can be reused.
        body.read().release();
      }
    } catch (IOException e) {
      throw new ReplicaFault(
          ReplicaFault.Kind.UNREACHABLE,
          Backends.name(copy.node.device()) + ": the manifest " + source.path() + " cannot be read",
          e);
    }
  }

  /// If another manifest replaces this one between the two reads, its footer differs, or its list
  /// begins at the same distance from the end.
  private void readAppendix(Source source, Copy copy, Consumer<SegmentNames.Name> to)
      throws ReplicaFault, IOException {
    int length;
    try (BlockingBody footer = ending(source, copy, 0)) {
      length = listLength(footer.stream());
    }
    try (BlockingBody appendix = ending(source, copy, length)) {
      InputStream bytes = appendix.stream();
      SegmentNames.read(bytes, length, to);
      if (listLength(bytes) != length) {
        throw changed(source);
      }
    }
  }

  /// The footer, and so many bytes before it.
  private BlockingBody ending(Source source, Copy copy, long before) throws ReplicaFault {
    return content(
        source,
        ask(source, copy.node, true, Optional.of(before + ManifestAppendix.FOOTER_BYTES)),
        206);
  }

  private static int listLength(InputStream footer) throws IOException {
    return ManifestAppendix.listLength(footer.readNBytes(ManifestAppendix.FOOTER_BYTES + 1));
  }

  private static BlockingBody content(Source source, BackendAnswer answer, int status)
      throws ReplicaFault {
    if (answer.status() != status || !answer.headers().contains(Attributes.SLO_FLAG)) {
      answer.body().close();
      throw changed(source);
    }
    return new BlockingBody(answer.body());
  }

  private static ReplicaFault changed(Source source) {
    return new ReplicaFault(
        ReplicaFault.Kind.UNAVAILABLE, source.path() + " changes while it is read");
  }
}
