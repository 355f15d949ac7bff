package org.martlet.launcher.serve;

import com.google.common.collect.Comparators;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.runtime.Failures;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.rotation.HomeSecrets;
import org.martlet.control.rotation.RotationPage;
import org.martlet.launcher.role.SharedRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes this machine through the steps of a rotation, and ends the old secret when its time is
/// over, also after a restart.
final class SecretKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(SecretKeeper.class);

  /// The timer does not follow a clock that is set.
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

  private final HomeSecrets secrets;
  private final SharedRuntime runtime;
  private final RotationPage.Reload admission;
  private @Nullable Future<?> next;
  private boolean owesReload;

  /// @param admission makes joining machines get the present authority
  SecretKeeper(Home home, SharedRuntime runtime, RotationPage.Reload admission) {
    this.secrets = new HomeSecrets(home);
    this.runtime = runtime;
    this.admission = admission;
  }

  /// @return a handler that takes the steps, and passes on all other requests
  HttpHandler start(HttpHandler behind, BackendSignature signature) {
    endOldSecret();
    return new RotationPage(secrets, this::reload, signature, runtime.files()).before(behind);
  }

  private void reload() throws IOException {
    if (!runtime.configuration().reload()) {
      throw new UserMistake("its configuration files have problems, which its log names");
    }
    runtime.certificates().check();
    admission.run();
    endOldSecret();
  }

  private void endOldSecret() {
    synchronized (secrets) {
      try {
        Optional<Duration> left =
            secrets.endOfOldSecret().map(end -> Duration.between(runtime.clock().instant(), end));
        if (left.filter(Duration::isPositive).isPresent()) {
          lookAgainIn(Comparators.min(left.get(), LONGEST_WAIT));
        } else if (left.isPresent() || owesReload) {
          removeOldSecret(left.isPresent());
        }
      } catch (IOException e) {
        LOG.error("cannot end the cluster's previous secret: {}", Failures.inWords(e));
        lookAgainIn(LONGEST_WAIT);
      }
    }
  }

  private void removeOldSecret(boolean isInFile) throws IOException {
    if (isInFile) {
      secrets.removeOldSecret();
    }
    owesReload = !runtime.configuration().reload();
    if (owesReload) {
      throw new IOException("this machine's configuration files have problems");
    }
    LOG.info("the cluster's previous secret is no longer accepted");
  }

  private void lookAgainIn(Duration wait) {
    if (next != null) {
      next.cancel(false);
    }
    next = runtime.timer().schedule(this::endOldSecret, wait.toMillis() + 1, TimeUnit.MILLISECONDS);
  }
}
