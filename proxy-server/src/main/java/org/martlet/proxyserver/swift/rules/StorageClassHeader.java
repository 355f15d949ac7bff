package org.martlet.proxyserver.swift.rules;

import java.io.IOException;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;

/// Removes `X-Object-Storage-Class` in a cluster without storage classes. Clients may send any name
/// there, as to Swift.

public final class StorageClassHeader implements Filter {
  private final boolean hasClasses;

  public StorageClassHeader(StoragePolicies policies) {
    this.hasClasses = policies.all().stream().anyMatch(policy -> policy.storageClass().isPresent());
  }

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    if (!hasClasses) {
      request.headers().remove(Attributes.ASKED_CLASS);
    }
    return next.handle(request);
  }
}
