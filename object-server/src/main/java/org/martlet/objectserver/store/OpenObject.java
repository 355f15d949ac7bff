package org.martlet.objectserver.store;

/// A body with its record.
public interface OpenObject extends OpenBody {
  StoredObject object();
}
