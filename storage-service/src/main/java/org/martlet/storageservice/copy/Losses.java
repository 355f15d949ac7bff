package org.martlet.storageservice.copy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.remote.SourceAcl;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.likeness.Likeness;

/// What no copy of a version can keep. Reports name it, and it stops nothing. A protection that
/// would be lost stops the version's copy instead: see [Protections].
///
/// @param acl at the source
record Losses(ClusterName local, SourceVersion version, Optional<SourceAcl> acl) {
  private static final String REDIRECT = "x-amz-website-redirect-location";
  private static final String HIDDEN = "x-amz-missing-meta";

  /// What a client must get from the copy.
  Likeness remainder() throws SourceFault {
    Likeness rest =
        Likeness.of(version)
            .withoutHeader(REDIRECT)
            .withoutHeader(HIDDEN)
            .withTags(local.source().tags(version))
            .withAcl(acl.flatMap(all -> SourceAttributes.acl(all, local.container())).orElse(""));
    return new Protections(local, version).losesLocks()
        ? rest.withRetention(Optional.empty()).withLegalHold(false)
        : rest;
  }

  /// @param storageClass of the copy
  List<String> sentences(String storageClass) {
    List<String> all = new ArrayList<>();
    if (version.headers().containsKey(REDIRECT)) {
      all.add("It has lost " + REDIRECT + ", which Martlet does not store.");
    }
    if (version.headers().containsKey(HIDDEN)) {
      all.add("It has lost metadata that the source cannot send as headers.");
    }
    acl.map(given -> SourceAttributes.lostGrants(given, local.container()))
        .filter(grants -> !grants.isEmpty())
        .ifPresent(grants -> all.add("Its ACL has lost " + String.join(", ", grants) + "."));
    if (new Protections(local, version).losesLocks()) {
      all.add("It has lost its lock, which needs a version id here.");
    }
    if (version.isJoined()) {
      all.add("The source does not show its manifest, so it has its own content here.");
    }
    if (version.details() instanceof SourceVersion.S3 s3
        && !List.of(StoragePolicy.STANDARD, storageClass).contains(s3.storageClass())) {
      all.add("It has lost the storage class " + s3.storageClass() + ".");
    }
    return all;
  }
}
