package org.martlet.proxyserver.s3.query;

import java.util.function.Supplier;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.sign.Credential;
import org.martlet.proxyserver.s3.xml.XmlWriter;

/// One of Amazon's services that speak the Query protocol.
public interface QueryService {
  /// As in the scope of a signature, e.g. `sts`.
  String name();

  /// As in the parameter `Version`.
  String version();

  /// Whether its calls administer, which a presigned URL must not.
  default boolean administers() {
    return false;
  }

  boolean has(String action);

  /// Carries out a call.
  ///
  /// @param signer checks the call's signature, and refuses a call without one
  /// @param result takes the content of the result's element
  void answer(RequestContext request, QueryForm form, Supplier<Credential> signer, XmlWriter result)
      throws InterruptedException;

  /// The service's own words for an error of the layers below.
  QueryException translate(ApiException problem);
}
