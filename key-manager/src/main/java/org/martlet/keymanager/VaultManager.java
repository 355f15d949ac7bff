package org.martlet.keymanager;

import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import org.martlet.keymanager.KeyManagerException.Kind;
import org.martlet.keymanager.VaultHttp.Call;
import org.martlet.keymanager.VaultHttp.Reply;
import tools.jackson.databind.JsonNode;

/// Lets the transit engine of Vault or OpenBao wrap. The master key never leaves it.
final class VaultManager implements KeyManager {
  private final String mount;
  private final VaultSession session;
  private final Thread renewal;

  VaultManager(String name, VaultConfig config, InstantSource clock) {
    this.mount = config.mount();
    this.session = new VaultSession(config, clock);
    this.renewal =
        Thread.ofPlatform()
            .daemon()
            .name("key-manager-" + name + "-renewal")
            .start(new VaultRenewal(name, session, clock));
  }

  @Override
  public String wrap(String key, byte[] secret) throws KeyManagerException, InterruptedException {
    requireKey(key);
    Map<String, String> fields = Map.of("plaintext", Base64.getEncoder().encodeToString(secret));
    return session
        .send(Call.post(mount + "/encrypt/" + key, fields))
        .word("/data/ciphertext", Kind.NO_KEY);
  }

  /// `encrypt` would create a key that is mistyped or destroyed, if the token may do that.
  private void requireKey(String key) throws KeyManagerException, InterruptedException {
    Reply reply = session.send(Call.get(mount + "/keys/" + key));
    // For a wrong mount, Vault explains its 404.
    JsonNode errors = reply.json().path("errors");
    if (reply.status() == 404 && errors.isArray() && errors.isEmpty()) {
      throw new KeyManagerException(
          Kind.NO_KEY, "Vault has no key " + mount + "/keys/" + key + ", and Martlet creates none");
    }
    if (!reply.word("/data/type", Kind.NO_KEY).matches(".*-(gcm96|poly1305)")) {
      throw new KeyManagerException(
          Kind.NO_KEY,
          "the key " + key + " is not for authenticated encryption: make one of type aes256-gcm96");
    }
  }

  @Override
  public byte[] unwrap(String key, String wrapped)
      throws KeyManagerException, InterruptedException {
    if (!wrapped.matches("vault:v\\d+:.+")) {
      throw new KeyManagerException(
          Kind.NO_KEY, "the wrapped text is damaged, or from another kind of manager");
    }
    Reply reply = session.send(Call.post(mount + "/decrypt/" + key, Map.of("ciphertext", wrapped)));
    try {
      return Base64.getDecoder().decode(reply.word("/data/plaintext", Kind.NO_KEY));
    } catch (IllegalArgumentException e) {
      throw reply.unavailable(", but its plaintext is not in base64");
    }
  }

  @Override
  public void close() {
    renewal.interrupt();
  }
}
