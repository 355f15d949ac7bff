package org.martlet.proxyserver.auth.manage;

import java.util.Optional;
import java.util.function.Function;
import org.martlet.control.api.Feature;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;

/// Refuses what servers of an earlier release would get wrong, while the cluster has some.
///
/// @param refusal asks the servers, and blocks
public record ReleaseGuard(Function<Feature, Optional<String>> refusal) {
  /// @throws ApiException 409, with the servers to upgrade
  public void require(Feature feature) {
    Optional<String> why = refusal.apply(feature);
    if (why.isPresent()) {
      throw new ApiException(ApiCode.CONFLICT, why.get());
    }
  }
}
