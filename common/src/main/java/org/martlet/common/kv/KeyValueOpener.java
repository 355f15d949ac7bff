package org.martlet.common.kv;

import java.nio.file.Path;
import java.util.List;

/// Opens databases.
public interface KeyValueOpener {

  /// Opens the database in a directory; creates the directory, the database and families that are
  /// missing.
  ///
  /// @param families all families of the database; later calls may add some, but must not leave out
  ///     any
  KeyValueStore open(Path directory, List<KeyValueFamily> families, LogUse log)
      throws KeyValueFault;

  /// Opens a temporary copy of a database whose disk has no space for [#open]. The copy accepts
  /// writes, but they are all lost when it is closed, and the database itself does not change.
  ///
  /// @throws KeyValueFault of kind NO_SPACE if no copy can be opened
  default KeyValueStore openScratchCopy(Path directory, List<KeyValueFamily> families, LogUse log)
      throws KeyValueFault {
    throw new KeyValueFault(KeyValueFault.Kind.NO_SPACE, "no space to open " + directory);
  }

  /// Opens a database that accepts writes of every mode.
  default KeyValueStore open(Path directory, List<KeyValueFamily> families) throws KeyValueFault {
    return open(directory, families, LogUse.MIXED);
  }
}
