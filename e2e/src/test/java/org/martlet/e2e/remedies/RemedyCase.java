package org.martlet.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.Ext4Image;

/// The tests of a class share a [Site]. Each begins with a healthy one, must meet the problems that
/// it [Cures], and must leave it healthy, without their notes, and with all its objects.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RemedyCase {
  @RegisterExtension
  final InvocationInterceptor rules =
      new InvocationInterceptor() {
        @Override
        public void interceptTestMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> call, ExtensionContext all)
            throws Throwable {
          run(test, call.getExecutable().getAnnotation(Cures.class));
        }
      };

  Site site;
  private Path work;

  /// Makes and starts the machines of an empty site.
  abstract void setUp() throws IOException;

  /// Whether tests leave the site as they found it. If not, each gets a new one.
  boolean isShared() {
    return true;
  }

  @BeforeAll
  void needsMounts(@TempDir Path directory) {
    Ext4Image.missing().ifPresent(why -> abort("not run: " + why));
    work = directory;
  }

  private void run(InvocationInterceptor.Invocation<Void> test, Cures cures) throws Throwable {
    boolean isReusable = false;
    try {
      if (site == null) {
        site = new Site(Files.createTempDirectory(work, "site"));
        setUp();
      } else if (site.client() != null) {
        // A token outlives one change of the secret, and each replaced disk causes one.
        site.logInAgain();
      }
      test.proceed();
      assertThat(site.takeMet()).as("the problems that the test met").contains(cures.value());
      site.awaitHealth();
      site.checkObjects();
      isReusable = isShared();
    } catch (AssertionError | Exception e) {
      e.addSuppressed(new AssertionError(site.warnings()));
      throw e;
    } finally {
      if (!isReusable) {
        closeSite();
      }
    }
  }

  @AfterAll
  void closeSite() {
    if (site != null) {
      site.close();
      site = null;
    }
  }
}
