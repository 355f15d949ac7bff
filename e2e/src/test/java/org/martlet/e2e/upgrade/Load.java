package org.martlet.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.e2e.upgrade.User.must;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.machine.Machine;

/// A tenant that writes, overwrites and deletes objects. It reads and lists each change at once,
/// through another proxy. No request may fail.
///
/// It works without a pause after each change of its machines, and while its progress is awaited.
/// Otherwise it rests between rounds, or it would take most of the processors from the upgrade.
///
/// - Threads: one of its own. The lock is held for a round, and guards all fields that change.
final class Load implements AutoCloseable {
  private static final int KEYS_IN_PHASE = 5;

  /// So many rounds write through each of three proxies with both APIs and both sizes.
  private static final int ALL_KINDS = 12;

  private static final Duration REST = Duration.ofSeconds(1);

  private final Logins logins;
  private final String user;
  private final String bucket;
  private final ReentrantLock lock = new ReentrantLock(true);
  private final Condition resumed = lock.newCondition();
  private final Map<String, Content> acknowledged = new TreeMap<>();
  private final Map<String, String> etags = new TreeMap<>();
  private final AtomicInteger rounds = new AtomicInteger();
  private final FutureTask<Void> work = new FutureTask<>(this::work);
  private List<User> proxies = List.of();
  private int phase;
  private int lastHurriedRound;
  private volatile boolean isOver;

  private Load(Logins logins, String user, String bucket) {
    this.logins = logins;
    this.user = user;
    this.bucket = bucket;
  }

  static Load start(Logins logins, String user, String bucket, List<Machine> machines) {
    Load load = new Load(logins, user, bucket);
    load.use(machines);
    Thread.ofPlatform().daemon().name("load-" + bucket).start(load.work);
    return load;
  }

  /// As a load balancer does, lets running requests end, and sends the next ones to these machines.
  /// They get other keys, so that objects of each phase stay until the end.
  void use(List<Machine> machines) {
    List<User> next = machines.stream().map(machine -> logins.at(machine, user)).toList();
    lock.lock();
    try {
      proxies.forEach(User::close);
      proxies = next;
      phase++;
      hurry();
    } finally {
      lock.unlock();
    }
  }

  /// Sends every kind of request once more without a rest, and returns the last of these rounds.
  private int hurry() {
    lock.lock();
    try {
      lastHurriedRound = rounds.get() + ALL_KINDS;
      resumed.signal();
      return lastHurriedRound;
    } finally {
      lock.unlock();
    }
  }

  /// Lets running requests end, and sends no more until [#use] names machines.
  void pause() {
    use(List.of());
  }

  /// Waits until every kind of request was sent once more, and throws the failure of any so far.
  void awaitProgress() throws Exception {
    int goal = hurry();
    Waiting.await("the load on " + bucket, () -> work.isDone() || rounds.get() > goal);
    if (work.isDone()) {
      work.get();
    }
  }

  private Void work() throws IOException, InterruptedException {
    while (!isOver) {
      lock.lock();
      try {
        if (!proxies.isEmpty()) {
          round(rounds.get());
          if (rounds.incrementAndGet() > lastHurriedRound) {
            resumed.await(REST.toMillis(), TimeUnit.MILLISECONDS);
          }
        } else if (!isOver) {
          resumed.await();
        }
      } finally {
        lock.unlock();
      }
    }
    return null;
  }

  private void round(int round) throws IOException {
    User writer = proxies.get(round / 4 % proxies.size());
    User reader = proxies.get((round / 4 + 1) % proxies.size());
    boolean byS3 = round % 2 == 0;
    String key = phase + "-" + round % KEYS_IN_PHASE;
    Content content = new Content(round, round % 4 < 2 ? 700 : Content.CODED);
    if (byS3) {
      writer.s3().putObject(put -> put.bucket(bucket).key(key), content.body());
    } else {
      must(201, writer.swift().put(path(key), content.bytes()));
    }
    acknowledged.put(key, content);
    etags.put(key, content.etag());
    read(reader, key, !byS3);
    if (round % 7 == 0) {
      if (byS3) {
        writer.s3().deleteObject(delete -> delete.bucket(bucket).key(key));
      } else {
        must(204, writer.swift().delete(path(key)));
      }
      acknowledged.remove(key);
      must(404, reader.swift().get(path(key)));
    }
    list(reader);
  }

  private void read(User reader, String key, boolean byS3) throws IOException {
    byte[] body =
        byS3
            ? reader.s3().getObjectAsBytes(get -> get.bucket(bucket).key(key)).asByteArray()
            : must(200, reader.swift().get(path(key))).body();
    acknowledged.get(key).mustBe(path(key), body);
  }

  private void list(User reader) {
    List<String> expected = new ArrayList<>();
    acknowledged.keySet().forEach(key -> expected.add(key + " " + etags.get(key)));
    assertThat(reader.s3().listObjectsV2(list -> list.bucket(bucket)).contents())
        .extracting(row -> row.key() + " " + row.eTag())
        .isEqualTo(expected);
  }

  private String path(String key) {
    return "/" + bucket + "/" + key;
  }

  /// Reads every acknowledged object through that proxy.
  void check(Machine proxy) throws IOException {
    lock.lock();
    try (User reader = logins.at(proxy, user)) {
      list(reader);
      for (String key : acknowledged.keySet()) {
        read(reader, key, true);
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() throws InterruptedException, ExecutionException {
    isOver = true;
    pause();
    work.get();
  }
}
