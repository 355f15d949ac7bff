package org.martlet.storageservice;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.martlet.storageservice.container.LostFailure;

/// One of the cluster's [SmallObjects] as a typed value, which changes by compare-and-set. It keeps
/// no state, so callers make one whenever they need it.
///
/// - Invariant: a change replaces only the bytes that it was made from. So it never undoes a
///   concurrent change, and never brings back what was deleted meanwhile.
/// - Errors: a `Failure`, after which a change may be stored or not; what the codec throws.
/// - Threads: any; blocks.
///
/// @param decoder throws if it does not understand the bytes: they never count as missing
/// @param isLasting whether reads use [SmallObjects#readLasting]
public record StoredDocument<T>(
    SmallObjects objects,
    String name,
    Function<byte[], T> decoder,
    Function<T, byte[]> encoder,
    Function<T, Optional<Instant>> expiry,
    boolean isLasting,
    Guard guard) {

  /// Gives the next value, or nothing to leave the document as it is. May be called again.
  @FunctionalInterface
  public interface Change<T> {
    Optional<T> apply(Optional<T> old) throws InterruptedException;
  }

  /// One compare-and-set; false if it has lost.
  @FunctionalInterface
  public interface Attempt {
    boolean run() throws InterruptedException;
  }

  /// Runs each attempt, with what must come before and after it.
  @FunctionalInterface
  public interface Guard {
    boolean run(Attempt attempt) throws InterruptedException;
  }

  public StoredDocument(
      SmallObjects objects, String name, Function<byte[], T> decoder, Function<T, byte[]> encoder) {
    this(objects, name, decoder, encoder, value -> Optional.empty(), false, Attempt::run);
  }

  /// @param until gives the end of a value; empty for never
  public StoredDocument<T> expiring(Function<T, Optional<Instant>> until) {
    return new StoredDocument<>(objects, name, decoder, encoder, until, isLasting, guard);
  }

  public StoredDocument<T> lasting() {
    return new StoredDocument<>(objects, name, decoder, encoder, expiry, true, guard);
  }

  public StoredDocument<T> guardedBy(Guard around) {
    return new StoredDocument<>(objects, name, decoder, encoder, expiry, isLasting, around);
  }

  /// The document as it was found.
  ///
  /// @param content empty if there was none, or if it is lost
  public record Snapshot<T>(StoredDocument<T> of, Optional<byte[]> content, boolean isLost) {
    public Snapshot(StoredDocument<T> of, Optional<byte[]> content) {
      this(of, content, false);
    }

    /// Decodes it. A damaged or lost document can be replaced without this.
    public Optional<T> value() {
      if (isLost) {
        throw LostFailure.ofOwnObject();
      }
      return content.map(of.decoder);
    }

    /// @return false if the document has changed since
    public boolean replace(T next) throws InterruptedException {
      byte[] bytes = of.encoder.apply(next);
      Optional<Instant> until = of.expiry.apply(next);
      return of.guard.run(
          () ->
              isLost
                  ? overwrite(bytes, until)
                  : of.objects.replace(of.name, content, bytes, until));
    }

    /// No condition can hold of a lost object. So of two such writes that overlap, both succeed.
    private boolean overwrite(byte[] bytes, Optional<Instant> until) throws InterruptedException {
      boolean isStillLost = of.snapshot().isLost;
      if (isStillLost) {
        of.objects.write(of.name, bytes, until);
      }
      return isStillLost;
    }
  }

  public Snapshot<T> snapshot() throws InterruptedException {
    try {
      return new Snapshot<>(this, isLasting ? objects.readLasting(name) : objects.read(name));
    } catch (LostFailure lost) {
      return new Snapshot<>(this, Optional.empty(), true);
    }
  }

  public Optional<T> read() throws InterruptedException {
    return snapshot().value();
  }

  /// Reads, changes and replaces the document, from the start again if somebody else was faster.
  ///
  /// @param lost is thrown when all attempts have lost
  /// @return the value afterwards
  public Optional<T> update(int attempts, Supplier<RuntimeException> lost, Change<T> change)
      throws InterruptedException {
    for (int attempt = 0; attempt < attempts; attempt++) {
      Snapshot<T> found = snapshot();
      Optional<T> old = found.value();
      Optional<T> next = change.apply(old);
      if (next.isEmpty() || found.replace(next.get())) {
        return next.or(() -> old);
      }
    }
    throw lost.get();
  }
}
