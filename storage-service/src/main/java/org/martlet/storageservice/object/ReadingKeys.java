package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.storageservice.seal.CustomerKey;

/// The keys with which a [Reading] opens an encrypted object. Other objects ignore them.
public record ReadingKeys(Use use, Optional<CustomerKey> customerKey) {
  static final ReadingKeys ALL = new ReadingKeys(Use.ALL, Optional.empty());
  static final ReadingKeys SERVER = new ReadingKeys(Use.SERVER, Optional.empty());
  static final ReadingKeys NONE = new ReadingKeys(Use.NONE, Optional.empty());

  public enum Use {
    /// An object with SSE-C needs the customer's key, also for its attributes.
    ALL,
    /// Shows all attributes and manifests without the customer's key, but no content under it.
    SERVER,
    /// Shows only what is stored in the clear, and works without the key manager. Metadata and
    /// fingerprints are missing, and the ETag is a random text that belongs to this body. The body
    /// is empty, but for a manifest, which shows its clear appendix.
    NONE
  }
}
