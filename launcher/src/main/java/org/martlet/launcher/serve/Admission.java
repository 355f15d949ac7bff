package org.martlet.launcher.serve;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.runtime.Failures;
import org.martlet.control.admission.JoinPage;
import org.martlet.control.admission.JoinSecret;
import org.martlet.control.admission.MachineCertificate;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.rotation.ExposedSecret;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// In the server of a machine in a cluster: keeps its certificate and its secrets valid, and
/// admits new machines.
public final class Admission implements MachineService {
  private static final Logger LOG = LoggerFactory.getLogger(Admission.class);
  private static final Duration EXPOSED_PAUSE = Duration.ofMinutes(5);

  /// Before the server reads the certificate, which may have expired while the machine was off.
  @Override
  public void prepare(Home home) throws IOException {
    if (home.hasAuthority()) {
      try {
        new MachineCertificate(home, InstantSource.system()).renew();
      } catch (IOException e) {
        // The disk may be full. The start fails later if the present certificate is of no use.
        LOG.error("cannot renew this machine's certificate: {}", Failures.inWords(e));
      }
    }
  }

  @Override
  public HttpHandler before(HttpHandler behind, Context context) {
    BackendSignature signature = context.cluster().signature(context.runtime().clock());
    if (!context.home().hasAuthority()) {
      return new SecretKeeper(context.home(), context.runtime(), () -> {}).start(behind, signature);
    }
    try {
      JoinPage page =
          new JoinPage(
              context.home(),
              context.cluster().secret(),
              JoinSecret.in(System.getenv()),
              context.runtime().clock(),
              context.runtime().files());
      return new SecretKeeper(context.home(), context.runtime(), page::readAuthority)
          .start(page.before(behind), signature);
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }

  /// The ports notice a new file by themselves. Every minute, so that a clock that is set right
  /// does not leave the machine without a valid certificate for long.
  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // it reports its own failures
  public void start(Context context) {
    context.runtime().every("exposed-secret", EXPOSED_PAUSE, () -> changeExposed(context.home()));
    if (context.home().hasAuthority()) {
      MachineCertificate certificate =
          new MachineCertificate(context.home(), context.runtime().clock());
      context
          .runtime()
          .timer()
          .scheduleWithFixedDelay(() -> renew(certificate), 1, 1, TimeUnit.MINUTES);
    }
  }

  /// A disk command could not change the secret, for example because a machine was down.
  private static void changeExposed(Home home) {
    try {
      new ExposedSecret(home)
          .change(LOG::debug)
          .ifPresent(
              end -> LOG.warn("a dead disk has the cluster's old secret, which ends at {}", end));
    } catch (IOException | UserMistake e) {
      LOG.warn(
          "cannot change the cluster's secret, which a dead disk has: {}", Failures.inWords(e));
    }
  }

  private static void renew(MachineCertificate certificate) {
    try {
      certificate.renew();
    } catch (IOException | RuntimeException e) {
      LOG.error("cannot renew this machine's certificate: {}", Failures.inWords(e));
    }
  }
}
