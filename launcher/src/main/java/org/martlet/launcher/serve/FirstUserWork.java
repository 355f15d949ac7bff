package org.martlet.launcher.serve;

import com.google.common.base.Stopwatch;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.Supplier;
import org.martlet.cli.declare.Buckets;
import org.martlet.cli.user.UserApi;
import org.martlet.common.http.Request;
import org.martlet.common.runtime.Failures;
import org.martlet.control.machine.Home;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.auth.keys.AccessKeys.Signing;
import org.martlet.proxyserver.auth.keys.KeyPair;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.LostFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the first user, its key and its buckets in the cluster. It tries until that works:
/// storage may be away, or an operator may have to remove an obstacle.
///
/// - Threads: one of its own.
final class FirstUserWork implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FirstUserWork.class);

  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration LONG_PAUSE = Duration.ofSeconds(5);
  private static final int QUIET_ATTEMPTS = 40;

  /// Another machine that does the same may cause a refusal, but not many.
  private static final int QUIET_REFUSALS = 4;

  /// A server that has data keeps its clients waiting for so long at most.
  private static final Duration HOLD = Duration.ofSeconds(15);

  private final FirstUser user;
  private final Home home;
  private final Supplier<UserApi> apis;
  private final Function<String, Optional<Signing>> keys;
  private final KeyDelivery delivery;
  private final CountDownLatch welcomed = new CountDownLatch(1);
  private final Thread thread =
      Thread.ofPlatform().daemon().name("first-user").unstarted(this::run);
  private final Stopwatch running = Stopwatch.createStarted();
  private volatile boolean isFirstStart;
  private volatile boolean done;

  /// How requests name the key of the variables, once that and the buckets are known to be there.
  private volatile Optional<String> workingCredential = Optional.empty();

  private volatile Optional<String> refusal = Optional.empty();

  // These belong to the thread.
  private boolean hasKey;
  private Optional<KeyPair> random = Optional.empty();

  /// Hands a random key over to the operator.
  interface KeyDelivery {
    /// Runs before the server is ready, and returns what to do after [FirstUserWork#welcomed].
    Runnable prepare(KeyPair key) throws IOException;
  }

  /// @param keys finds a stored key by its id
  FirstUserWork(
      FirstUser user,
      Home home,
      Supplier<UserApi> apis,
      Function<String, Optional<Signing>> keys,
      KeyDelivery delivery) {
    this.apis = apis;
    this.user = user;
    this.home = home;
    this.keys = keys;
    this.delivery = delivery;
  }

  void start() {
    isFirstStart = isKeyDue();
    done = user.equals(FirstUser.read(Map.of())) && !isFirstStart;
    if (!done) {
      thread.start();
    }
  }

  /// After a restart, the key of the variables need not wait for the check of the password, which
  /// is slow by design.
  boolean admits(Request request) {
    return admitsClients()
        || workingCredential
            .filter(request.headers().getOr("Authorization", "")::contains)
            .isPresent();
  }

  /// Whether a refusal of a key, or the lack of a bucket, would be the last word.
  boolean admitsClients() {
    return done || refusal.isPresent() || (!isFirstStart && running.elapsed().compareTo(HOLD) > 0);
  }

  Optional<String> whyNotReady() {
    return done
        ? Optional.empty()
        : whyRefused().or(() -> Optional.of("the first key and buckets are not stored yet"));
  }

  /// The first start of a member may wait for the other machines, which must be able to start.
  Optional<String> whyMemberNotReady() {
    return isFirstStart || admitsClients() ? whyRefused() : whyNotReady();
  }

  /// Empty unless the cluster refuses what the variables ask for. Anybody may ask for readiness, so
  /// only the log has the names.
  Optional<String> whyRefused() {
    return refusal.map(any -> "the first key or buckets cannot be stored: see the log");
  }

  /// The server has printed its addresses, so a key that is shown now is its last word.
  void welcomed() {
    welcomed.countDown();
  }

  private boolean isKeyDue() {
    return Files.exists(home.firstKeyDue());
  }

  private void run() {
    try {
      storePatiently();
      LOG.info("{} has its key and buckets", user.login());
      refusal = Optional.empty();
      Runnable show = random.isPresent() ? delivery.prepare(random.get()) : () -> {};
      done = true;
      welcomed.await();
      show.run();
      Files.deleteIfExists(home.firstKeyDue());
    } catch (IOException e) {
      done = true;
      LOG.error("the next start will replace the first key: {}", Failures.inWords(e));
    } catch (InterruptedException e) {
      LOG.debug("stopped before the first user was set up", e);
    }
  }

  private void storePatiently() throws InterruptedException {
    int refusals = 0;
    for (int attempt = 1; ; attempt++) {
      String fault;
      try (UserApi api = apis.get()) {
        store(api);
        return;
      } catch (UserApi.Refused e) {
        fault = String.valueOf(e.getMessage());
        if (e.status() < 500 && ++refusals >= QUIET_REFUSALS) {
          refused(fault);
        }
      } catch (UserMistake | Failure e) {
        fault = Failures.inWords(e);
      }
      if (attempt == QUIET_ATTEMPTS && refusal.isEmpty()) {
        LOG.warn("{} is not set up yet; trying again: {}", user.login(), fault);
      }
      Thread.sleep(attempt < QUIET_ATTEMPTS && refusal.isEmpty() ? PAUSE : LONG_PAUSE);
    }
  }

  private void refused(String reason) {
    if (!refusal.equals(Optional.of(reason))) {
      LOG.error("cannot set up {} with its key and buckets: {}", user.login(), reason);
    }
    refusal = Optional.of(reason);
  }

  private void store(UserApi api) throws UserApi.Refused {
    FirstKey first = new FirstKey(api, keys, user.login());
    if (!hasKey && user.key().filter(first::isStored).isPresent()) {
      admitKeyEarly(api);
    }
    if (!hasKey) {
      if (user.key().isPresent()) {
        try {
          first.give(user.key().get());
        } catch (LostFailure lost) {
          // It may have been disabled. Other users are served meanwhile.
          LOG.error(
              "the key of {} or its user is lost: see martlet fsck, give it up, and start again",
              FirstUser.ACCESS_KEY);
        }
      } else if (isKeyDue()) {
        random = Optional.of(first.make());
      } else if (!api.hasUser(user.login())) {
        LOG.warn(
            "there is no user {}: a start creates it only with {}",
            user.login(),
            FirstUser.ACCESS_KEY);
      }
      hasKey = true;
    }
    if (workingCredential.isEmpty()) {
      ensureBuckets(api);
    }
  }

  /// A bucket that is refused must not keep the password from being set.
  private void admitKeyEarly(UserApi api) {
    try {
      ensureBuckets(api);
      workingCredential = user.key().map(key -> " Credential=" + key.id() + "/");
    } catch (UserApi.Refused e) {
      LOG.debug("the buckets are tried again after the key", e);
    }
  }

  private void ensureBuckets(UserApi api) throws UserApi.Refused {
    if (user.buckets().isEmpty()) {
      return;
    }
    for (String name : Buckets.ensure(api, user.account(), user.buckets())) {
      LOG.warn("the bucket {} exists already, in another account than {}", name, user.account());
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
