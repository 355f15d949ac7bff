package org.martlet.storageservice.hold;

import com.google.common.base.Preconditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.mirror.Inflow;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.ContainerInfo;

/// Keeps the cluster from forgetting the deletions in one bucket, for its import or mirror. It is an
/// empty object whose name says everything, so a listing shows all holds, the earliest first.
///
/// - Shape: `docs/internals/disk-format.md`, "Imports" and "The walk of a mirror".
///
/// @param holder an import's remote, after `stopped:` if it is that; or `to:` or `from:`, and a
/// mirror's id
public record Hold(Timestamp since, String holder, ObjectPath bucket) {
  public static final String ACCOUNT = ".imports";
  public static final String CONTAINER = "holds";
  public static final ObjectPath LISTING = ObjectPath.container(ACCOUNT, CONTAINER);

  /// The prefix of those whose import may be open.
  public static final String OPEN = "open/";

  /// The prefix of those of mirrors from this cluster.
  public static final String SENDING = "sending/";

  /// The prefix of those of mirrors to this cluster.
  public static final String RECEIVING = "receiving/";

  /// The prefix of those that expire. Each is written before its first name is deleted, so read
  /// these last.
  public static final String ENDED = "ended/";

  /// The prefix of those of stopped imports. They keep nothing, and only remind the operators.
  public static final String STOPPED = "stopped/";

  private static final String OF_STOPPED = "stopped:";
  private static final String TO = "to:";
  private static final String FROM = "from:";

  public static Hold of(ObjectPath bucket, BucketImport record) {
    String mark = record.state() == BucketImport.State.STOPPED ? OF_STOPPED : "";
    return new Hold(record.begun(), mark + record.remote(), bucket);
  }

  public static Hold of(ObjectPath bucket, Mirror mirror, Timestamp since) {
    return new Hold(since, TO + mirror.id(), bucket);
  }

  public static Hold of(ObjectPath bucket, Inflow inflow, Timestamp since) {
    return new Hold(since, FROM + inflow.mirror(), bucket);
  }

  /// @throws IllegalArgumentException if this is not the name of a hold
  public static Hold parse(String name) {
    String[] parts = name.split("/", -1);
    Preconditions.checkArgument(parts.length == 5, "not the name of a hold: %s", name);
    return new Hold(Timestamp.parse(parts[1]), parts[2], ObjectPath.container(parts[3], parts[4]));
  }

  /// The prefix of its name.
  public String kind() {
    if (holder.startsWith(OF_STOPPED)) {
      return STOPPED;
    }
    return holder.startsWith(TO) ? SENDING : holder.startsWith(FROM) ? RECEIVING : OPEN;
  }

  /// The containers whose deletions it keeps: the bucket, and those of its segments and parts.
  ///
  /// @param policies the indexes of all storage policies
  public List<ObjectPath> containers(Set<Integer> policies) {
    List<ObjectPath> all = new ArrayList<>(List.of(bucket, UploadNames.uploads(bucket)));
    policies.forEach(policy -> all.add(UploadNames.parts(bucket, policy)));
    for (String suffix : List.of("_segments", "+segments")) {
      all.add(ObjectPath.container(bucket.account(), bucket.container() + suffix));
    }
    return all;
  }

  /// The import's remote, or the mirror's id.
  public String holderName() {
    return holder.substring(holder.indexOf(':') + 1);
  }

  String name() {
    return name(kind());
  }

  String name(String prefix) {
    return prefix + since.internal() + "/" + holder + bucket;
  }

  /// Whether these settings of its bucket still need it. A mirror that has got past it has a later
  /// one.
  public boolean isNeededBy(ContainerInfo settings) {
    if (holder.startsWith(TO)) {
      return settings
          .mirrors()
          .find(holderName())
          .filter(mirror -> !mirror.broken() && !mirror.completeUntil().isAfter(since))
          .isPresent();
    }
    if (holder.startsWith(FROM)) {
      return inflowIn(settings).isPresent();
    }
    return BucketImport.of(settings)
        .filter(record -> record.isOpen() && !record.begun().isAfter(since))
        .filter(record -> of(bucket, record).kind().equals(kind()))
        .isPresent();
  }

  /// The inflow that still needs it.
  public Optional<Inflow> inflowIn(ContainerInfo settings) {
    return settings.mirrors().inflows().stream()
        .filter(
            inflow ->
                holder.equals(FROM + inflow.mirror())
                    && !inflow.completeUntil(settings::header).isAfter(since))
        .findAny();
  }
}
