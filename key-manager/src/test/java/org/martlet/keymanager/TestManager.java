package org.martlet.keymanager;

import java.io.IOException;

/// What tests do with a key manager, real or not.
public interface TestManager extends AutoCloseable {
  /// The keys of its table `[encryption.managers.NAME]`.
  String table();

  /// Makes a master key, and returns its name.
  String newKey() throws IOException;

  void destroy(String key) throws IOException;

  @Override
  void close();
}
