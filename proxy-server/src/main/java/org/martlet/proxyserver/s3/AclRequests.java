package org.martlet.proxyserver.s3;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.acl.AclFields;
import org.martlet.proxyserver.s3.acl.Acls;
import org.martlet.proxyserver.s3.acl.Grantees;
import org.martlet.proxyserver.s3.listing.Owner;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.object.ObjectAcls;
import org.martlet.storageservice.policy.Action;

/// The operations on ACLs, as requests ask for them.
final class AclRequests {
  private final Acls acls;

  AclRequests(Containers containers, ObjectAcls objects, Grantees grantees) {
    this.acls = new Acls(containers, objects, grantees);
  }

  Response ofBucket(S3Request request) throws InterruptedException {
    return acls.ofBucket(request.caller(), request.bucket(), owner(request), seesUsers(request));
  }

  Response setOfBucket(S3Request request) throws InterruptedException {
    acls.mustBeAllowed(request.bucket());
    return acls.setOfBucket(
        request.caller(), request.bucket(), owner(request), request.headers(), request::document);
  }

  Response ofObject(S3Request request) throws InterruptedException {
    return acls.ofObject(
        request.caller(),
        request.object(),
        request.versionId(),
        owner(request),
        seesUsers(request));
  }

  Response setOfObject(S3Request request) throws InterruptedException {
    return acls.setOfObject(
        request.caller(),
        request.object(),
        request.versionId(),
        owner(request),
        request.headers(),
        request::document);
  }

  /// Whether the caller sees the users that an ACL names. Swift hides them from those who only have
  /// rights to the whole account; a policy that allows reading the ACL means all of it.
  private static boolean seesUsers(S3Request request) {
    RequestContext context = request.context();
    return context.owns(request.account()) || !context.mayRead(request.account());
  }

  /// Names the account as the owner of everything in it.
  static Owner owner(S3Request request) {
    return new Owner(request.account(), request.account());
  }

  /// Lets a new object begin with the access that the request asks for. A caller who may write the
  /// object may also restrict access to it.
  void add(S3Request request, ObjectPath path, Headers attributes) throws InterruptedException {
    Optional<String> acl = AclFields.ofObject(request.headers(), owner(request));
    if (acl.isPresent() && !AclFields.isOfOwner(request.headers())) {
      acls.mustBeAllowed(path);
    }
    if (acl.isPresent()) {
      if (!acl.get().equals(PublicAcl.NOBODY)) {
        // Before the bucket learns that it has open objects.
        request.caller().must(Effect.of(Action.PUT_OBJECT_ACL, path).withAcl(acl.get()));
      }
      acls.add(request.caller(), path, acl.get(), attributes);
    }
  }
}
