package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.util.function.Consumer;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.StoredObject;
import org.martlet.objectserver.volume.BlockReader;

/// A [BlockwiseBody] with its record.
final class BlockwiseOpenObject extends BlockwiseBody implements OpenObject {
  private final StoredObject object;

  BlockwiseOpenObject(
      StoredObject object, BlockReader reader, BufferPool buffers, Consumer<IOException> damaged) {
    super(object.record().state().data().size(), reader, buffers, damaged);
    this.object = object;
  }

  @Override
  public StoredObject object() {
    return object;
  }
}
