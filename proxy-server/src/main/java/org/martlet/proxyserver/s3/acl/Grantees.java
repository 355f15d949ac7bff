package org.martlet.proxyserver.s3.acl;

import java.util.function.Predicate;
import java.util.stream.Stream;
import org.martlet.common.http.PercentCoding;
import org.martlet.storageservice.container.PublicAcl;

/// Refuses grants to nobody, so that a typing error does not go unnoticed. The result tells which
/// users exist: check the right to set the ACL first.
///
/// - Errors: `InvalidArgument`; a `Failure` if users cannot be looked up now.
/// - Threads: any; blocks.
public final class Grantees {
  private final Predicate<String> exists;

  /// @param exists tells whether a name in an ACL may mean any user
  public Grantees(Predicate<String> exists) {
    this.exists = exists;
  }

  public void mustExist(Access access) {
    Stream.of(access.read(), access.write())
        .flatMap(acl -> Stream.of(acl.split(",")))
        .filter(element -> !element.isEmpty() && !PublicAcl.isOfPublic(element))
        .map(PublicAcl::grantee)
        .map(PercentCoding::decodeLeniently)
        .distinct()
        .filter(exists.negate())
        .findFirst()
        .ifPresent(
            id -> {
              throw Grants.invalidId("Invalid id: there is no such account, user or group.", id);
            });
  }
}
