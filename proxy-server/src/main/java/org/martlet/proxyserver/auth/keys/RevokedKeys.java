package org.martlet.proxyserver.auth.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.martlet.proxyserver.auth.keys.KeyDocument.Opened;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.seal.SealingKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Remembers the secrets of revoked access keys, so that no import brings them back.
///
/// - Shape: empty objects named `key/ID/FATE/CHECK/SECRET`. The last two parts are marks of a
///   sealing key, so nobody can guess a secret with only a disk. `CHECK` shows whether the cluster
///   can still compare `SECRET`.
/// - Source: `docs/adr/0091-revocations-last.md`.
/// - Threads: any; blocks.
record RevokedKeys(SmallObjects objects, SealingKeys keys) {
  private static final int MARK_BYTES = 16;
  private static final int MAX_PER_ID = 1000;
  private static final Logger LOG = LoggerFactory.getLogger(RevokedKeys.class);

  /// How a secret has ended. A file can still have a secret that was replaced before the key was
  /// revoked.
  enum Fate {
    REPLACED,
    REVOKED
  }

  /// Runs before a secret ends. Full disks do not hold that up.
  void remember(Opened key, Fate fate) throws InterruptedException {
    String id = key.key().id();
    String marks = key.secret().map(secret -> mark(id, "") + "/" + mark(id, secret)).orElse("0/0");
    try {
      objects.write(prefix(id) + fate + "/" + marks, new byte[0], Optional.empty());
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.FULL) {
        throw failure;
      }
      LOG.warn("the disks are too full to note the old secret of {}: an import would take it", id);
    }
  }

  /// Whether an import of this pair would undo a revocation. If the id has no key now, any of its
  /// earlier secrets would, and so would any secret at all if they cannot be compared.
  ///
  /// @param exists whether a key with another secret has this id now
  boolean includes(KeyPair pair, boolean exists) throws InterruptedException {
    String id = pair.id();
    List<String> names = objects.list(prefix(id), "", MAX_PER_ID);
    boolean wasRevoked = false;
    boolean mayBeEarlier = false;
    for (String name : names) {
      String[] parts = name.substring(prefix(id).length()).split("/");
      boolean isRevoked = parts[0].equals(Fate.REVOKED.name());
      boolean isSame = isMark(parts[2], id, pair.secret());
      if (isRevoked && isSame) {
        return true;
      }
      wasRevoked |= isRevoked;
      mayBeEarlier |= isSame || !isMark(parts[1], id, "");
    }
    return !exists && ((wasRevoked && mayBeEarlier) || names.size() == MAX_PER_ID);
  }

  private static String prefix(String id) {
    return "key/" + id + "/";
  }

  private String mark(String id, String secret) {
    return HexFormat.of().formatHex(keys.mark(message(id, secret), MARK_BYTES));
  }

  private boolean isMark(String mark, String id, String secret) {
    return mark.length() == 2 * MARK_BYTES
        && keys.marked(message(id, secret), HexFormat.of().parseHex(mark));
  }

  private static byte[] message(String id, String secret) {
    return ("revoked key\n" + id + "\n" + secret).getBytes(UTF_8);
  }
}
