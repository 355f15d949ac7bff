package org.martlet.objectserver.salvage;

import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.erasure.Stripes;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.VersionId;
import org.martlet.objectserver.state.DataVersion;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectState;

/// One version of an object, as the devices store it.
///
/// - Errors: [Unreadable] if it is lost; other exceptions concern a whole disk.
public final class SalvagedVersion {
  private final ObjectKey key;
  private final boolean isCurrent;
  private final List<Replica> replicas;
  private final ListMultimap<Timestamp, Replica> fragments;

  /// @param fragments those of its name, by the ids of their bodies
  SalvagedVersion(
      ObjectKey key,
      boolean isCurrent,
      List<Replica> replicas,
      ListMultimap<Timestamp, Replica> fragments) {
    this.key = key;
    this.isCurrent = isCurrent;
    this.replicas = replicas;
    this.fragments = fragments;
  }

  public VersionId id() {
    return new VersionId(key.moment());
  }

  public boolean isCurrent() {
    return isCurrent;
  }

  /// Whether servers have found all its replicas damaged. It may have been the current one.
  public boolean isQuarantined() {
    return replicas.stream().allMatch(one -> one.entry().isLoss());
  }

  public ObjectState state() throws IOException {
    List<ObjectState> states = new ArrayList<>();
    for (Replica one : isQuarantined() ? List.<Replica>of() : replicas) {
      one.device().state(key, one.entry()).ifPresent(states::add);
    }
    return states.stream()
        .reduce(ObjectState::merge)
        .orElseThrow(
            () ->
                new Unreadable(
                    isQuarantined() ? "the server has found it damaged" : "its record is damaged"));
  }

  /// A range of the stored bytes. Its chunks block, and fail with [Unreadable] as their cause.
  ///
  /// @param data of its [#state]
  public Body body(DataVersion data, ByteRange range) {
    Optional<CodedBody> coded = data.coded();
    return coded.isPresent()
        ? new SalvagedBody(coded.get().stripes(), fragments.get(coded.get().id().moment()), range)
        : new SalvagedBody(new Stripes(Scheme.copies(1), data.size()), replicas, range);
  }
}
