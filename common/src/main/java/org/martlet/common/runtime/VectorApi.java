package org.martlet.common.runtime;

import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Loads the module of the Vector API when it is needed: as a flag, it would slow down every start
/// of every command, and print a warning. The launcher's manifest exports the package for this.
public final class VectorApi {
  private static final Logger LOG = LoggerFactory.getLogger(VectorApi.class);

  private VectorApi() {}

  /// Whether this JVM has its second compiler. Without it, vector code stays very slow.
  public static boolean canBeFast() {
    return !System.getProperty("java.vm.info", "").contains("emulated-client");
  }

  /// Loads the module, and then makes something that uses it. Empty if this Java lacks it.
  ///
  /// @param purpose for the log
  /// @param user a lambda: a method reference would link its class before the module is there
  public static synchronized <T> Optional<T> load(String purpose, Supplier<T> user) {
    try {
      Class.forName("jdk.internal.module.Modules")
          .getMethod("loadModule", String.class)
          .invoke(null, "jdk.incubator.vector");
      return Optional.of(user.get());
    } catch (ReflectiveOperationException | LinkageError e) {
      LOG.info("{} is slower, because this Java has no Vector API ({})", purpose, e.toString());
      return Optional.empty();
    }
  }
}
