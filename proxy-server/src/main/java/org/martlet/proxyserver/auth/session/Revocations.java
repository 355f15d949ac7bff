package org.martlet.proxyserver.auth.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.martlet.proxyserver.auth.keys.AccessKeyConfig;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.keys.KnownEntries;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends all sessions of a subject. Each subject has a *generation*, a random text that is empty at
/// first. A session is valid while the generation is the one that it began in, so no clocks are
/// compared.
///
/// - Errors: a [Failure] if the cluster does not answer.
/// - Threads: any; blocks.
public final class Revocations {
  private static final String CONTAINER = AccessKeys.Place.REVOCATIONS;
  private static final String SIGNED_OUT = "signed-out/";
  private static final Logger LOG = LoggerFactory.getLogger(Revocations.class);

  private final SmallObjects objects;
  private final KnownEntries<String> known;
  private final RandomGenerator random;

  public Revocations(
      AccessKeyConfig config, AccessKeys.Place place, AccessKeys.Environment around) {
    this.objects = place.in(AccessKeys.Place.ACCOUNT, CONTAINER);
    this.known =
        new KnownEntries<>(this::read, objects, config, around.executor(), around.ticker());
    this.random = around.random();
  }

  /// The generation for a new session.
  public String begin(String subject) {
    String generation = generation(subject);
    try {
      // Proxies do not cache a missing container, so each request would ask for it.
      if (objects.mark(CONTAINER).isEmpty()) {
        objects.changeMarks(List.of(CONTAINER));
      }
    } catch (Failure failure) {
      LOG.debug("the container of revocations cannot be made now", failure);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return generation;
  }

  private String generation(String subject) {
    return Failure.ifInterrupted(() -> known.find(subject)).orElse("");
  }

  public boolean isRevoked(Session session) {
    return !generation(session.origin().subject()).equals(session.generation());
  }

  /// Returns when no proxy accepts the subject's sessions any more.
  public void revoke(String subject) throws InterruptedException {
    try {
      objects.write(
          name(subject),
          HexFormat.of().toHexDigits(random.nextLong()).getBytes(UTF_8),
          Optional.empty());
    } finally {
      known.forgetEverywhere(List.of(subject));
    }
  }

  /// Ends one session of the console at all proxies.
  ///
  /// @param until when the session would have ended anyway
  public void signOut(String session, Instant until) {
    Failure.ifInterrupted(
        () -> {
          objects.write(SIGNED_OUT + session, new byte[0], Optional.of(until));
          return session;
        });
  }

  /// One of two replicas is enough, as for a log-in: a sign-out that succeeded has reached both.
  public boolean hasSignedOut(String session) {
    return Failure.ifInterrupted(() -> objects.readFromEither(SIGNED_OUT + session)).isPresent();
  }

  private Optional<String> read(String subject) throws InterruptedException {
    return objects.read(name(subject)).map(content -> new String(content, UTF_8));
  }

  private static String name(String subject) {
    return Hashing.sha256().hashString(subject, UTF_8).toString();
  }
}
