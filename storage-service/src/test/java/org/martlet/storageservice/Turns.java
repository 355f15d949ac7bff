package org.martlet.storageservice;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;

/// Lets operations take turns: each stops before every request that it sends, and a test decides
/// whose request is next, and who dies. So all that happens follows from the test's seed.
public final class Turns {
  /// The proxy that worked on an operation is dead.
  public static final class Death extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /// What an operation does; may end with anything that the service throws.
  public interface Work {
    void run(Caller caller) throws InterruptedException;
  }

  /// What becomes of an operation that waits.
  private enum Fate {
    WAITS,
    GOES_ON,
    DIES,
    DIES_AFTERWARDS
  }

  private final Map<Integer, Fate> waiting = new TreeMap<>();
  private final Map<Integer, Thread> threads = new HashMap<>();
  private int begun;
  private int running;

  /// Begins one, and waits until it stops before its first request, or is over.
  public synchronized int begin(Work work) throws InterruptedException {
    int id = begun++;
    running++;
    threads.put(
        id,
        Thread.ofVirtual()
            .start(
                () -> {
                  try {
                    work.run(new AnyCaller(Integer.toString(id)));
                  } catch (Failure | Death | InterruptedException over) {
                    // As its client would see it.
                  } finally {
                    end(id);
                  }
                }));
    settle();
    return id;
  }

  private synchronized void end(int id) {
    threads.remove(id);
    running--;
    notifyAll();
  }

  private void settle() throws InterruptedException {
    while (running > 0) {
      wait();
    }
  }

  /// Stops the operation until it is its turn.
  ///
  /// @return whether it dies once the request is carried out
  public synchronized boolean await(Caller caller) throws InterruptedException {
    int id = Integer.parseInt(caller.transactionId());
    waiting.put(id, Fate.WAITS);
    running--;
    notifyAll();
    while (waiting.get(id) == Fate.WAITS) {
      wait();
    }
    Fate fate = waiting.remove(id);
    if (fate == Fate.DIES) {
      throw new Death();
    }
    return fate == Fate.DIES_AFTERWARDS;
  }

  /// Whether operations with a smaller number are under way.
  public synchronized boolean isAnyBefore(int id) {
    return waiting.keySet().stream().anyMatch(other -> other < id);
  }

  synchronized int begun() {
    return begun;
  }

  /// Carries out one request that waits, if there is any.
  ///
  /// @param before of an operation with a smaller number
  /// @param deaths of how many requests one is the last of its proxy
  public synchronized void next(RandomGenerator random, int before, int deaths)
      throws InterruptedException {
    List<Integer> ids = new ArrayList<>(waiting.keySet());
    ids.removeIf(id -> id >= before);
    if (ids.isEmpty()) {
      return;
    }
    int id = ids.get(random.nextInt(ids.size()));
    Fate fate = Fate.GOES_ON;
    if (random.nextInt(deaths) == 0) {
      fate = random.nextBoolean() ? Fate.DIES : Fate.DIES_AFTERWARDS;
    }
    waiting.put(id, fate);
    running++;
    notifyAll();
    settle();
  }
}
