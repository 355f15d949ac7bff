package org.martlet.storageservice.remote;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.runtime.CachedLookup;
import org.martlet.remote.Remote;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.RemoteGrant;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.ReplicationKey;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.connect.Connector;
import org.martlet.remote.connect.WritableRemote;
import org.martlet.remote.wire.Transport;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.seal.SealingKeys;

/// The cluster's remotes. Only operators may change them: a remote makes servers call its address.
///
/// - Errors: a [Failure] for what is wrong here, a [SourceFault] for what is wrong there.
/// - Threads: any; blocks.
public final class Remotes {
  public static final String ACCOUNT = ".users";
  public static final String CONTAINER = "remotes";
  public static final int MAX_BYTES = 512 << 10;

  /// After this time, every process follows a change.
  static final Duration RECHECK = Duration.ofSeconds(5);

  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9_-]{0,62}");

  private final SmallObjects objects;
  private final SealingKeys keys;
  private final Connector connector;
  private final RandomGenerator random;
  private final CachedLookup.Rules rules;
  private final Cache<String, CachedLookup<Optional<Opened>>> opened =
      CacheBuilder.newBuilder().maximumSize(256).build();

  private record Opened(StoredRemote stored, WritableRemote remote) {}

  /// A remote without its secret.
  ///
  /// @param login the access key, user or application credential
  /// @param usable false if it cannot be unsealed; it must then be replaced
  public record RemoteInfo(
      String name,
      Optional<RemoteKind> kind,
      Optional<String> endpoint,
      Optional<String> region,
      Optional<String> login,
      boolean usable,
      @OrEmpty List<RemoteGrant> grants) {}

  /// A remote that has listed its buckets.
  ///
  /// @param buckets counted up to [Source#MAX_PAGE]
  public record RemoteCheck(RemoteInfo remote, int buckets) {}

  /// Whose place a remote may take.
  public enum Replacing {
    NONE,
    /// One that is in use keeps its endpoint.
    ANY,
    /// That of the same store at another endpoint. Its uses and grants stay.
    MOVED
  }

  /// Knows what needs a remote.
  @FunctionalInterface
  public interface Uses {
    /// One of them for a message, such as `the import of AUTH_test/photos`.
    Optional<String> of(String remote) throws InterruptedException;

    static Uses either(Uses first, Uses second) {
      return remote -> {
        Optional<String> use = first.of(remote);
        return use.isPresent() ? use : second.of(remote);
      };
    }
  }

  public Remotes(
      SmallObjects objects, SealingKeys keys, Connector connector, RandomGenerator random) {
    this.objects = objects;
    this.keys = keys;
    this.connector = connector;
    this.random = random;
    this.rules = new CachedLookup.Rules(connector.clock(), Duration.ofSeconds(1), Failure.class);
  }

  /// Finds out what a store is, tries it, and only then stores it.
  ///
  /// @return empty if the name is taken by another one
  public Optional<RemoteCheck> add(String name, RemoteAccess access, Replacing replace, Uses uses)
      throws SourceFault, InterruptedException {
    try {
      access.check();
    } catch (IllegalArgumentException e) {
      throw new Failure(Failure.Kind.INVALID, String.valueOf(e.getMessage()));
    }
    Optional<byte[]> content = objects.read(checked(name));
    Optional<StoredRemote> old = content.flatMap(StoredRemote::read);
    boolean isSame =
        old.flatMap(stored -> stored.open(name, keys))
            .filter(known -> List.of(access, ReplicationKey.from(access)).contains(known.access()))
            .isPresent();
    if (content.isPresent() && replace == Replacing.NONE && !isSame) {
      return Optional.empty();
    }
    Remote remote = connector.discover(access);
    if (replace == Replacing.MOVED) {
      if (!existing(name).map(StoredRemote::kind).equals(Optional.of(remote.kind()))) {
        throw new Failure(
            Failure.Kind.CONFLICT,
            "The store at this URL is of another kind than the remote "
                + name
                + ": check the URL, or use --replace.");
      }
    } else if (old.isPresent() && !old.get().endpoint().equals(remote.endpoint())) {
      requireUnused(name, uses, "get another endpoint", " If it is the same store, use --moved.");
    }
    int buckets = connector.open(remote).buckets("").size();
    List<RemoteGrant> grants =
        old.flatMap(stored -> stored.open(name, keys))
            .filter(
                known -> replace == Replacing.MOVED || known.endpoint().equals(remote.endpoint()))
            .map(Remote::grants)
            .orElse(List.of());
    return Optional.of(new RemoteCheck(store(name, content, remote.with(grants)), buckets));
  }

  /// Gives or takes a grant. Rules that an account has set already are not touched.
  public RemoteInfo grant(String name, RemoteGrant grant, boolean isGiven)
      throws InterruptedException {
    if (!grant.isValid()) {
      throw new Failure(
          Failure.Kind.INVALID,
          "Name an account of this cluster, and a bucket of the remote, which may end with *.");
    }
    existing(name);
    Optional<byte[]> content = objects.read(name);
    Remote remote =
        content
            .flatMap(StoredRemote::read)
            .flatMap(stored -> stored.open(name, keys))
            .filter(found -> found.access().accessKey().isPresent())
            .orElseThrow(
                () ->
                    new Failure(
                        Failure.Kind.INVALID,
                        "The remote "
                            + name
                            + " has no usable access key of S3: run 'martlet remote add --replace'."));
    Set<RemoteGrant> grants = new LinkedHashSet<>(remote.grants());
    if (isGiven) {
      grants.add(grant);
    } else if (!grants.remove(grant)) {
      throw new Failure(
          Failure.Kind.MISSING,
          "The remote " + name + " has no such grant; 'martlet remote list' shows all.");
    }
    return store(name, content, remote.with(List.copyOf(grants)));
  }

  private RemoteInfo store(String name, Optional<byte[]> content, Remote remote)
      throws InterruptedException {
    StoredRemote stored = StoredRemote.of(name, remote, keys, random);
    if (Json.bytes(stored).length > MAX_BYTES) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          "The remote "
              + name
              + " has no room for more grants: add the store again under another name.");
    }
    if (!objects.replace(name, content, Json.bytes(stored), Optional.empty())) {
      throw new Failure(
          Failure.Kind.RIVAL, "Somebody else has just changed the remote " + name + ": try again.");
    }
    opened.invalidate(name);
    return info(name, Optional.of(stored));
  }

  public SmallObjects.Page<RemoteInfo> list(String after, int limit) throws InterruptedException {
    return objects.page(
        "",
        after,
        limit,
        name -> objects.read(name).map(content -> info(name, StoredRemote.read(content))));
  }

  /// @throws Failure `MISSING`, with a text for the operator
  public RemoteInfo get(String name) throws InterruptedException {
    return info(name, existing(name));
  }

  public Optional<RemoteInfo> find(String name) throws InterruptedException {
    return objects.read(checked(name)).map(content -> info(name, StoredRemote.read(content)));
  }

  /// The kept connections, which realms use, too.
  public Transport transport(RemoteAccess access) {
    return connector.transports().apply(access);
  }

  /// Logs in anew, and lists the buckets.
  public RemoteCheck check(String name) throws SourceFault, InterruptedException {
    Optional<StoredRemote> stored = existing(name);
    Remote remote =
        stored.flatMap(found -> found.open(name, keys)).orElseThrow(() -> unusable(name));
    return new RemoteCheck(info(name, stored), connector.open(remote).buckets("").size());
  }

  public void remove(String name, Uses uses) throws InterruptedException {
    existing(name);
    requireUnused(name, uses, "be removed", "");
    objects.delete(name);
    opened.invalidate(name);
  }

  /// The remote's source, with its token and connections. Ask again for each piece of work, which
  /// is cheap, so that a new secret takes effect.
  ///
  /// @throws SourceFault never one that says that something is missing there
  public Source source(String name) throws SourceFault {
    return writable(name).source();
  }

  /// The same for a mirror, which may also write.
  public WritableRemote writable(String name) throws SourceFault {
    var lookup = opened.asMap().computeIfAbsent(name, absent -> new CachedLookup<>(rules));
    var seen = lookup.known();
    Optional<Opened> found =
        Objects.requireNonNullElse(seen.within(RECHECK.toNanos(), rules.now()), Optional.empty());
    if (found.isEmpty()) {
      Optional<Opened> before = Objects.requireNonNullElse(seen.value(), Optional.empty());
      var next = lookup.renew(seen, () -> Failure.ifInterrupted(() -> load(name, before))).join();
      found = Objects.requireNonNullElse(next.value(), Optional.empty());
      if (found.isEmpty() && next.failure() != null) {
        throw new SourceFault(
            SourceFault.Kind.UNAVAILABLE,
            "the cluster cannot read its record of the remote " + name,
            next.failure());
      }
    }
    return found.orElseThrow(() -> unusable(name)).remote;
  }

  private Optional<Opened> load(String name, Optional<Opened> before) throws InterruptedException {
    Optional<byte[]> content = NAME.matcher(name).matches() ? objects.read(name) : Optional.empty();
    return content
        .flatMap(StoredRemote::read)
        .flatMap(
            stored ->
                before
                    .filter(known -> known.stored.equals(stored))
                    .or(
                        () ->
                            stored
                                .open(name, keys)
                                .map(
                                    remote ->
                                        new Opened(stored, connector.openForWriting(remote)))));
  }

  private Optional<StoredRemote> existing(String name) throws InterruptedException {
    return StoredRemote.read(
        objects
            .read(checked(name))
            .orElseThrow(
                () ->
                    new Failure(
                        Failure.Kind.MISSING,
                        "There is no remote " + name + "; 'martlet remote list' shows all.")));
  }

  private RemoteInfo info(String name, Optional<StoredRemote> stored) {
    Optional<Remote> remote = stored.flatMap(found -> found.open(name, keys));
    return new RemoteInfo(
        name,
        stored.map(StoredRemote::kind),
        stored.map(StoredRemote::endpoint),
        remote.map(Remote::region).filter(region -> !region.isEmpty()),
        remote.map(found -> found.access().login()),
        remote.isPresent(),
        remote.map(Remote::grants).orElse(List.of()));
  }

  private static void requireUnused(String name, Uses uses, String change, String advice)
      throws InterruptedException {
    Optional<String> use = uses.of(name);
    if (use.isPresent()) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          "The remote %s cannot %s while %s needs it.%s"
              .formatted(name, change, use.get(), advice));
    }
  }

  private static SourceFault unusable(String name) {
    return new SourceFault(
        SourceFault.Kind.REFUSED,
        "the remote "
            + name
            + " is missing, or was sealed with a key that is gone: run 'martlet remote add --replace'");
  }

  private static String checked(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new Failure(
          Failure.Kind.INVALID,
          "A remote's name has 1 to 63 lower-case letters, digits, '-' and '_', and begins with a letter or digit.");
    }
    return name;
  }
}
