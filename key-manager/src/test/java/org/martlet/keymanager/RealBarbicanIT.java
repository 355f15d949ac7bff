package org.martlet.keymanager;

import java.io.IOException;
import org.junit.jupiter.api.Tag;

@Tag("key-managers")
class RealBarbicanIT extends BarbicanContract {
  @Override
  TestBarbican start() throws IOException {
    return TestBarbican.real(files);
  }
}
