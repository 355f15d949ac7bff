package org.martlet.proxyserver.swift.access;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.policy.Limit.KeyScope;

/// The keys for temporary URLs and form POST that owners have set for accounts and containers. Each
/// has two, so that one can be changed while the other is in use.
///
/// - Errors: a [org.martlet.storageservice.container.Failure] if too few servers answer to
///   read the keys.
/// - Threads: any; blocks if account or container is not cached.
public final class TempUrlKeys {
  private static final List<String> ENDINGS = List.of("Temp-URL-Key", "Temp-URL-Key-2");

  private final InfoCache cache;

  public TempUrlKeys(InfoCache cache) {
    this.cache = cache;
  }

  @SuppressWarnings("ArrayRecordComponent") // never compared, and no message shows a key so
  private record Key(byte[] bytes, KeyScope scope) {}

  /// The rights that a signature gives; empty if no key has made it for any of the messages.
  ///
  /// @param container the container of the request
  Optional<KeyScope> scope(ObjectPath container, GivenSignature given, List<byte[]> messages) {
    KeyScope found = null;
    for (Key key : keys(container)) {
      for (byte[] message : messages) {
        boolean genuine = given.isOf(key.bytes, message);
        found = found == null && genuine ? key.scope : found;
      }
    }
    return Optional.ofNullable(found);
  }

  /// The keys for a path. An account's come first, since they allow more.
  private List<Key> keys(ObjectPath path) {
    String container = String.valueOf(path.container());
    List<Key> keys = new ArrayList<>();
    for (String ending : ENDINGS) {
      String key = cache.accountInfo(path.account()).header("X-Account-Meta-" + ending);
      add(keys, key, new KeyScope(path.account(), null));
    }
    ContainerInfo info = cache.containerInfo(path.account(), container);
    for (String ending : ENDINGS) {
      add(keys, info.header("X-Container-Meta-" + ending), new KeyScope(path.account(), container));
    }
    return keys;
  }

  private static void add(List<Key> keys, @Nullable String key, KeyScope scope) {
    if (key != null && !key.isEmpty()) {
      keys.add(new Key(key.getBytes(StandardCharsets.ISO_8859_1), scope));
    }
  }
}
