package org.martlet.objectserver.server.fragment;

import java.util.OptionalInt;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.objectserver.server.device.ObjectRings;

/// Which fragments belong on a device, by this server's own rings.
public record FragmentHomes(ObjectRings rings, StoragePolicies policies) {
  /// The index whose primary the device is. Whole copies have the index 0 on every primary.
  OptionalInt index(FragmentCall call, ObjectHash hash) {
    OptionalInt row = rings.fragment(call.policy(), hash, call.device().name());
    boolean isCoded = policies.find(call.policy()).flatMap(StoragePolicy::erasure).isPresent();
    return isCoded || row.isEmpty() ? row : OptionalInt.of(0);
  }

  boolean isHome(FragmentCall call, FragmentName name) {
    return index(call, name.body().hash()).equals(OptionalInt.of(name.index()));
  }
}
