package org.martlet.proxyserver.s3.acl;

import com.google.common.base.Strings;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.listing.Owner;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.object.ObjectAcls;
import org.martlet.storageservice.object.ObjectVersions;

/// Reads and changes the access of others to buckets and objects: `GET` and `PUT` with `?acl`.
///
/// - Errors: an `S3Exception`, or a `Failure` of the service.
/// - Threads: any; blocks.
public final class Acls {
  private final Containers containers;
  private final ObjectAcls objects;
  private final Grantees grantees;

  public Acls(Containers containers, ObjectAcls objects, Grantees grantees) {
    this.containers = containers;
    this.objects = objects;
    this.grantees = grantees;
  }

  /// GetBucketAcl.
  ///
  /// @param showsUsers whether to show the users that it names, and not only what is public
  public Response ofBucket(Caller caller, ObjectPath bucket, Owner owner, boolean showsUsers)
      throws InterruptedException {
    Access access = stored(containers.fresh(caller, bucket));
    return new AclDocument(owner, true).write(access, showsUsers).response();
  }

  private static Access stored(ContainerInfo bucket) {
    return new Access(
        Strings.nullToEmpty(bucket.readAcl()), Strings.nullToEmpty(bucket.writeAcl()));
  }

  /// PutBucketAcl.
  ///
  /// @param document read only if no header sets the access
  public Response setOfBucket(
      Caller caller, ObjectPath bucket, Owner owner, Headers request, Supplier<byte[]> document)
      throws InterruptedException {
    Access before = stored(containers.known(bucket));
    Access access =
        AclFields.ofBucket(request, owner)
            .orElseGet(() -> new AclDocument(owner, true).read(document.get(), before));
    for (Effect effect : Effect.ofAcls(bucket, access.read(), access.write())) {
      caller.must(effect, containers.known(bucket));
    }
    grantees.mustExist(access);
    containers.update(caller, bucket, access.attributes());
    return Response.empty(200);
  }

  /// GetObjectAcl. An object without an ACL is as open to everybody as Swift's ACL makes it.
  ///
  /// @param version empty for the current one
  /// @param showsUsers as above
  public Response ofObject(
      Caller caller, ObjectPath object, Optional<String> version, Owner owner, boolean showsUsers)
      throws InterruptedException {
    Headers found = objects.read(caller, object, version);
    String acl = refuses(object) ? "" : ObjectAcls.in(found).orElseGet(() -> ofPublic(object));
    Access access = Access.ofObject(acl);
    return new AclDocument(owner, false).write(access, showsUsers).response(200, versionOf(found));
  }

  /// @param path a bucket, or an object in it
  /// @throws S3Exception `AccessControlListNotSupported` if the bucket does not allow ACLs
  public void mustBeAllowed(ObjectPath path) {
    if (refuses(path)) {
      throw new S3Exception(ErrorCode.ACCESS_CONTROL_LIST_NOT_SUPPORTED);
    }
  }

  private boolean refuses(ObjectPath path) {
    ObjectPath bucket = ObjectPath.container(path.account(), String.valueOf(path.container()));
    return containers.info(bucket).refusesAcls();
  }

  private String ofPublic(ObjectPath object) {
    ObjectPath bucket = ObjectPath.container(object.account(), String.valueOf(object.container()));
    return Arrays.stream(PublicAcl.withoutS3Grants(containers.info(bucket).readAcl()).split(","))
        .filter(PublicAcl::isOfPublic)
        .filter(element -> !element.equals(PublicAcl.LISTINGS))
        .collect(Collectors.joining(","));
  }

  /// PutObjectAcl.
  ///
  /// @param version empty for the current one
  /// @param document read only if no header sets the access
  public Response setOfObject(
      Caller caller,
      ObjectPath object,
      Optional<String> version,
      Owner owner,
      Headers request,
      Supplier<byte[]> document)
      throws InterruptedException {
    objects.mustBeSettable(caller, object, version, Optional.empty());
    mustBeAllowed(object);
    String acl =
        AclFields.ofObject(request, owner)
            .orElseGet(
                () -> new AclDocument(owner, false).read(document.get(), Access.NONE).forObject());
    objects.mustBeSettable(caller, object, version, Optional.of(acl));
    open(caller, object, acl);
    return Response.empty(200, versionOf(objects.replace(caller, object, version, acl)));
  }

  /// Lets a new object begin with an ACL.
  ///
  /// @param acl see [AclFields#ofObject]
  public void add(Caller caller, ObjectPath object, String acl, Headers attributes)
      throws InterruptedException {
    open(caller, object, acl);
    objects.add(object, acl, attributes);
  }

  private void open(Caller caller, ObjectPath object, String acl) throws InterruptedException {
    Access access = Access.ofObject(acl);
    if (!access.read().isEmpty()) {
      grantees.mustExist(access);
      containers.allowOpenObjects(
          caller, ObjectPath.container(object.account(), String.valueOf(object.container())), acl);
    }
  }

  private static Headers versionOf(Headers attributes) {
    String version = ObjectVersions.nameIn(attributes);
    return version.equals(ObjectVersions.UNVERSIONED)
        ? new Headers()
        : Headers.of("x-amz-version-id", version);
  }
}
