package org.martlet.keymanager;

import java.io.IOException;
import java.nio.file.Path;
import org.martlet.keymanager.KmipDialogue.State;

/// A KMIP server, real or not. It knows the clients `martlet`, which owns the keys, and `other`.
public abstract class TestKmip implements TestManager {
  final Path files;

  TestKmip(Path files) {
    this.files = files;
  }

  abstract int port();

  /// Makes a key that is not active yet.
  abstract String create(int bits) throws IOException;

  abstract void set(String key, State state) throws IOException;

  String table(String client) {
    return """
        type = 'kmip'
        servers = ['127.0.0.1:%1$s']
        ca = '%2$s/ca.pem'
        client_certificate = '%2$s/%3$s.pem'
        client_key = '%2$s/%3$s.key'
        timeout = '2 min'
        """
        .formatted(port(), files, client);
  }

  @Override
  public String table() {
    return table("martlet");
  }

  @Override
  public String newKey() throws IOException {
    String key = create(256);
    set(key, State.ACTIVE);
    return key;
  }

  @Override
  public void destroy(String key) throws IOException {
    set(key, State.DEACTIVATED);
    set(key, State.DESTROYED);
  }
}
