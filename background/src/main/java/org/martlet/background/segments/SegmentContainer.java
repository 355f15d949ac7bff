package org.martlet.background.segments;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.martlet.background.backend.Backends;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.UploadNames;

/// The combined answers of a container's replicas.
///
/// @param policy of its objects
/// @param objects the most objects on any replica
/// @param isCleared whether all replicas say that unreferenced segments should be removed
/// @param keepsVersions whether any replica says that overwritten or deleted objects are kept
record SegmentContainer(
    ObjectPath path, int policy, long objects, boolean isCleared, boolean keepsVersions) {

  private static final Set<String> KEEPING =
      Set.of(ListingAttributes.VERSIONING, ListingAttributes.ARCHIVE);

  /// Reads all replicas; empty if none has the container.
  ///
  /// @throws ReplicaFault if one does not answer, or if they do not agree on the policy
  static Optional<SegmentContainer> of(Backends backends, ObjectPath path) throws ReplicaFault {
    var placement = backends.cluster().place(path);
    BackendRequest head = BackendRequest.of("HEAD", path, new Headers(), SegmentScan.TRANSACTION);
    Set<String> policies = new HashSet<>();
    long objects = 0;
    boolean isCleared = true;
    String field =
        UploadNames.containerOfParts(path).isPresent()
            ? ListingAttributes.REMOVE_PARTS
            : ListingAttributes.REMOVE_SEGMENTS;
    boolean keepsVersions = false;
    for (BackendNode node : placement.members()) {
      BackendAnswer reply = backends.ask(placement, node, head);
      reply.discard();
      if (reply.status() == 404) {
        continue;
      }
      Headers told = reply.headers();
      policies.add(told.getOr(BackendHeaders.POLICY_INDEX, "0"));
      objects = Math.max(objects, number(told.getOr("X-Container-Object-Count", "")));
      isCleared &= told.getOr(field, "").equals("True");
      keepsVersions |= KEEPING.stream().anyMatch(name -> !told.getOr(name, "").isEmpty());
    }
    if (policies.isEmpty()) {
      return Optional.empty();
    }
    if (policies.size() > 1) {
      throw new ReplicaFault(
          ReplicaFault.Kind.UNAVAILABLE, path + ": its replicas have different storage policies");
    }
    int policy = (int) number(policies.iterator().next());
    return Optional.of(new SegmentContainer(path, policy, objects, isCleared, keepsVersions));
  }

  private static long number(String text) {
    return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
  }
}
