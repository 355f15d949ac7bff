package org.martlet.proxyserver.swift.rules;

import java.io.IOException;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;

/// Removes `X-Object-Storage-Class` in a cluster without storage classes. Clients may send any name
/// there, as to Swift.
public record StorageClassHeader(StoragePolicies policies) implements Filter {
  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    if (request.headers().contains(Attributes.ASKED_CLASS)
        && policies.all().stream().allMatch(policy -> policy.storageClass().isEmpty())) {
      request.headers().remove(Attributes.ASKED_CLASS);
    }
    return next.handle(request);
  }
}
