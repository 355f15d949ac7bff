package org.martlet.proxyserver.s3.acl;

import java.util.ArrayList;
import java.util.List;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.listing.Owner;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.rights.ContainerAcl;

/// Adds up single grants from a document or from header fields. Grants to the owner change nothing:
/// the owner may do everything anyway.
///
/// - Errors: `NotImplemented` for groups and rights that cannot be given here; `InvalidArgument`
///   for a malformed id; `MalformedACLError` for more than a hundred grants.
final class Grants {
  static final String GROUPS = "http://acs.amazonaws.com/groups/global/";
  static final String ALL_USERS = GROUPS + "AllUsers";
  static final String USERS = GROUPS + "AuthenticatedUsers";
  private static final int MAX = 100;

  private final Owner owner;
  private final boolean isBucket;
  private final String prefix;
  private final List<String> read = new ArrayList<>();
  private final List<String> write = new ArrayList<>();
  private int count;

  /// @param isBucket whether the grants are a bucket's: its READ allows only listing,
  ///     and only buckets can be written to
  Grants(Owner owner, boolean isBucket) {
    this.owner = owner;
    this.isBucket = isBucket;
    this.prefix = isBucket ? PublicAcl.S3_GRANT : "";
  }

  /// @param permission `READ`, `WRITE`, `READ_ACP`, `WRITE_ACP` or `FULL_CONTROL`
  /// @param id as in Swift's ACLs: `account:user`, `account`, or for an object a rule for referrers
  void addPerson(String permission, String id) {
    countOne();
    if (!id.equals(owner.id())) {
      receivers(permission).add(prefix + named(id));
    }
  }

  /// Adds a grant that the ACL has already, in the form in which it is stored.
  void keep(String permission, List<String> elements) {
    countOne();
    receivers(permission).addAll(elements);
  }

  /// @param permission as above
  /// @param uri one of Amazon's
  void addGroup(String permission, String uri) {
    countOne();
    // `public-read-write` gives this to objects, too, and clients send back what they have read.
    boolean allWrite = uri.equals(ALL_USERS) && permission.equals("WRITE");
    List<String> receivers = allWrite ? write : receivers(permission);
    switch (uri) {
      case USERS -> receivers.add(prefix + PublicAcl.USERS);
      case ALL_USERS -> receivers.add((allWrite ? "" : prefix) + PublicAcl.EVERYBODY);
      default ->
          throw new S3Exception(ErrorCode.NOT_IMPLEMENTED, "There is no group " + uri + " here.");
    }
  }

  /// The error for grantees that are named by e-mail address.
  static S3Exception refusedAddress() {
    return new S3Exception(
        ErrorCode.NOT_IMPLEMENTED, "Grantees cannot be named by e-mail address here.");
  }

  Access sum() {
    return new Access(String.join(",", read), String.join(",", write));
  }

  private void countOne() {
    if (++count > MAX) {
      throw new S3Exception(ErrorCode.MALFORMED_ACL);
    }
  }

  private List<String> receivers(String permission) {
    if (permission.equals("READ")) {
      return read;
    }
    if (permission.equals("WRITE") && isBucket) {
      return write;
    }
    throw new S3Exception(
        ErrorCode.NOT_IMPLEMENTED,
        "Nobody but the owner can have " + permission + (isBucket ? "." : " of an object."));
  }

  /// Checks that an id is a single element: one with a comma would be several.
  private String named(String id) {
    boolean isPlain = id.chars().allMatch(c -> c >= ' ' && c < 0x7f);
    String element = isPlain ? id : PercentCoding.encode(id);
    try {
      if (!element.contains(",")
          && !element.startsWith(PublicAcl.S3_GRANT)
          && !(isBucket && element.startsWith(".") && PublicAcl.isOfPublic(element))
          && ContainerAcl.clean(element, false).equals(element)) {
        return element;
      }
    } catch (IllegalArgumentException e) {
      // The exception below reports it.
    }
    throw invalidId("Invalid id: name one account, user or group.", id);
  }

  static S3Exception invalidId(String message, String id) {
    return S3Errors.invalidArgument("CanonicalUser/ID", id, message);
  }
}
