package org.martlet.identity.oidc;

import java.io.IOException;
import org.junit.jupiter.api.Tag;

@Tag("identity")
class RealIssuerIT extends IssuerContract {
  @Override
  TestIssuer start() throws IOException {
    return RealIssuer.start();
  }
}
