package org.martlet.storageservice.mirror.s3;

import java.util.Optional;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;

/// One name at the destination. A change that has failed may still have happened.
///
/// - Errors: also an `ObjectRefusal`.
interface NameThere {
  boolean keepsVersions();

  /// A version with a body, or the current one.
  Optional<SourceVersion> look(Optional<String> id) throws SourceFault;

  /// Looks among the newest versions for a copy whose id is not known.
  Optional<SourceVersion> search(Outgoing version) throws SourceFault;

  /// @return the id of the copy, which is now the current version
  String upload(Outgoing version) throws SourceFault, InterruptedException;

  /// Whether a copy has other tags, or weaker locks. Stores without versioning tend to have
  /// neither, and are not asked.
  boolean isBehind(SourceVersion copy, Outgoing version) throws SourceFault;

  void catchUp(SourceVersion copy, Outgoing version) throws SourceFault;

  void hide() throws SourceFault;
}
