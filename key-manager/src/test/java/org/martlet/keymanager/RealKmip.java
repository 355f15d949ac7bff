package org.martlet.keymanager;

import java.io.IOException;
import java.nio.file.Path;

/// Debian's PyKMIP on loopback.
public final class RealKmip extends TestKmip {
  private final Script script;
  private final int port;

  public RealKmip(Path files) throws IOException {
    super(files);
    script = new Script("kmip", "python3-pykmip", files);
    port = Integer.parseInt(script.answer());
  }

  @Override
  int port() {
    return port;
  }

  @Override
  String create(int bits) throws IOException {
    return script.ask("create " + bits);
  }

  @Override
  void set(String key, KmipDialogue.State state) throws IOException {
    script.ask(state + " " + key);
  }

  @Override
  public void close() {
    script.close();
  }
}
