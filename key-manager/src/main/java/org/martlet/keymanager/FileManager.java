package org.martlet.keymanager;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.runtime.DirectoryLink;
import org.martlet.common.runtime.Failures;
import org.martlet.keymanager.KeyManagerException.Kind;

/// Wraps with the keys of a [KeyFile], which it reads for each call.
record FileManager(Path file) implements KeyManager {
  private static final Pattern WRAPPED = Pattern.compile("file:v(\\d{1,6}):([0-9a-f]{12}):(.*)");

  @Override
  public String wrap(String key, byte[] secret) throws KeyManagerException {
    KeyFileText.Line current =
        read().current(key).orElseThrow(() -> noKey("has no active key " + key));
    return "file:v"
        + current.version()
        + ":"
        + current.key().fingerprint()
        + ":"
        + current.key().wrap(secret);
  }

  /// Finds the version by its fingerprint, so that files which have grown apart can be merged.
  @Override
  public byte[] unwrap(String key, String wrapped) throws KeyManagerException {
    Matcher parts = WRAPPED.matcher(wrapped);
    if (!parts.matches()) {
      throw noKey("cannot unwrap a text that is damaged, or from another kind of manager");
    }
    for (KeyFileText.Line line : read().versions(key)) {
      if (line.key().fingerprint().equals(parts.group(2))) {
        return line.key()
            .unwrap(parts.group(3))
            .orElseThrow(() -> noKey("has the key " + key + ", but the wrapped text is damaged"));
      }
    }
    throw noKey(
        "lacks version %s of the key %s, with the fingerprint %s"
                .formatted(parts.group(1), key, parts.group(2))
            + ": copy that line from another machine, or from a backup");
  }

  private KeyFileText read() throws KeyManagerException {
    try {
      return KeyFile.read(file);
    } catch (IOException e) {
      throw new KeyManagerException(
          Kind.UNAVAILABLE, DirectoryLink.resolvedIn(Failures.inWords(e)));
    }
  }

  private KeyManagerException noKey(String problem) {
    return new KeyManagerException(Kind.NO_KEY, DirectoryLink.resolvedIn(file + " " + problem));
  }

  @Override
  public void close() {}
}
