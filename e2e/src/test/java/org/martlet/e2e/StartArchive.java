package org.martlet.e2e;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Makes the JVM's cache before the first test, as installers do: Maven does not,
/// and end-to-end tests start hundreds of processes.
///
/// JUnit finds it in `META-INF/services` where extensions are detected, which e2e/pom.xml says for
/// these tests. Without it they only take longer; `InstallIT` looks at it.
public final class StartArchive implements BeforeAllCallback {
  @Override
  public void beforeAll(ExtensionContext context) {
    if (context.getRequiredTestClass() == SmokeIT.class) {
      // Its one process does not use the cache, and `mvn verify` starts no other.
      return;
    }
    context
        .getRoot()
        .getStore(ExtensionContext.Namespace.create(StartArchive.class))
        .getOrComputeIfAbsent("made", key -> make());
  }

  /// @return whether there was none yet for these jars
  private static boolean make() {
    Path dist = MartletProcess.home().resolve("launcher/target/dist");
    long made = dist.resolve("martlet.aot").toFile().lastModified();
    File[] jars = dist.resolve("lib").toFile().listFiles();
    if (jars != null && Arrays.stream(jars).allMatch(jar -> jar.lastModified() < made)) {
      return false;
    }
    MartletProcess.run(
        List.of(MartletProcess.home().resolve("martlet").toString(), "make-archive"), null);
    return true;
  }
}
