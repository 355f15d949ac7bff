package org.martlet.storageservice.mirror.s3;

import java.util.Optional;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.likeness.Likeness;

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

  /// Whether a copy has other tags, or less protection.
  boolean isBehind(SourceVersion copy, Outgoing version) throws SourceFault;

  void catchUp(SourceVersion copy, Outgoing version) throws SourceFault;

  /// Asks for all that a client gets of a copy.
  Likeness likeness(SourceVersion copy) throws SourceFault;

  /// Whether listings show the current object.
  boolean isListed() throws SourceFault;

  /// Returns unless listings lack this name, or others because of it.
  void mustList() throws SourceFault, InterruptedException;

  void hide() throws SourceFault;
}
