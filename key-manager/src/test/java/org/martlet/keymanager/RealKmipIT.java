package org.martlet.keymanager;

import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Tag;

@Tag("key-managers")
class RealKmipIT extends KmipContract {
  @Override
  TestKmip start() throws IOException {
    RealKmip kmip = new RealKmip(files);
    // Its certificates are valid from now on.
    clock.set(Instant.now());
    return kmip;
  }
}
