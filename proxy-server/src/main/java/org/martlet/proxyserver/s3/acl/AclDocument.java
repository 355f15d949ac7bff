package org.martlet.proxyserver.s3.acl;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.listing.Owner;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.PublicAcl;

/// Writes and reads an `AccessControlPolicy`. A client that sends back the written document sets
/// the same access.
///
/// Every grantee but Amazon's groups is a `CanonicalUser`. Its id is an element of Swift's ACLs:
/// `account:user`, `account`, or a rule for referrers.
///
/// - Errors: `NotImplemented` for rights that cannot be given here, `MalformedACLError`,
///   `InvalidArgument` for an id that names nobody, `AccessDenied` for another owner.
final class AclDocument {
  private static final Set<String> PERMISSIONS =
      Set.of("READ", "WRITE", "READ_ACP", "WRITE_ACP", "FULL_CONTROL");

  private static final XmlShape GRANTEE =
      parent("Grantee", leaf("ID"), leaf("DisplayName"), leaf("URI"), leaf("EmailAddress"));
  private static final XmlShape SHAPE =
      parent(
          "AccessControlPolicy",
          parent("Owner", leaf("ID"), leaf("DisplayName")),
          parent("AccessControlList", parent("Grant", GRANTEE, leaf("Permission")).repeated()));

  private final Owner owner;
  private final boolean isBucket;

  /// @param isBucket whether it is a bucket's: reading a bucket includes listing its names, and
  ///     only buckets can be written to
  AclDocument(Owner owner, boolean isBucket) {
    this.owner = owner;
    this.isBucket = isBucket;
  }

  /// @param withNames whether the caller may see who has rights, besides the groups
  XmlWriter write(Access access, boolean withNames) {
    XmlWriter out = XmlWriter.answer("AccessControlPolicy").start("Owner");
    person(out, owner.id(), owner.name()).end().start("AccessControlList");
    grant(out, owner.id(), owner.name(), "FULL_CONTROL");
    for (String grantee : grantees(access.read(), isBucket)) {
      if (withNames || grantee.startsWith(Grants.GROUPS)) {
        grant(out, grantee, grantee, "READ");
      }
    }
    for (String grantee : grantees(access.write(), false)) {
      if (withNames || grantee.startsWith(Grants.GROUPS)) {
        grant(out, grantee, grantee, "WRITE");
      }
    }
    return out;
  }

  private static void grant(XmlWriter out, String id, String name, String permission) {
    out.start("Grant");
    if (id.startsWith(Grants.GROUPS)) {
      out.startOfType("Grantee", "Group").element("URI", id).end();
    } else {
      person(out.startOfType("Grantee", "CanonicalUser"), id, name).end();
    }
    out.element("Permission", permission).end();
  }

  private static XmlWriter person(XmlWriter out, String id, String name) {
    return out.element("ID", id).element("DisplayName", name);
  }

  /// URIs of groups, and ids. A rule for everybody with exceptions stays as it is.
  private static List<String> grantees(String acl, boolean withListings) {
    List<String> rest = new ArrayList<>(List.of(acl.split(",")));
    rest.removeIf(String::isEmpty);
    List<String> grantees = new ArrayList<>();
    boolean isEverybody =
        rest.contains(PublicAcl.EVERYBODY)
            && (!withListings || rest.contains(PublicAcl.LISTINGS))
            && rest.stream().noneMatch(element -> element.startsWith(".r:-"));
    if (isEverybody) {
      rest.removeAll(List.of(PublicAcl.EVERYBODY, PublicAcl.LISTINGS));
      grantees.add(Grants.ALL_USERS);
    }
    if (rest.removeAll(List.of(PublicAcl.USERS))) {
      grantees.add(Grants.USERS);
    }
    for (String element : rest) {
      boolean isPlain = element.chars().allMatch(c -> c >= ' ' && c < 0x7f);
      grantees.add(isPlain ? element : PercentCoding.encodeLatin1(element, ":%"));
    }
    return grantees;
  }

  Access read(byte[] document) {
    XmlElement policy = new XmlReader().read(document, SHAPE);
    policy.child("Owner").flatMap(said -> said.textOf("ID")).ifPresent(this::checkOwner);
    List<XmlElement> grants =
        policy.child("AccessControlList").orElseThrow(AclDocument::malformed).all("Grant");
    Grants sum = new Grants(owner, isBucket);
    for (XmlElement grant : grants) {
      String permission = grant.textOf("Permission").orElse("");
      XmlElement grantee = grant.child("Grantee").orElseThrow(AclDocument::malformed);
      if (!PERMISSIONS.contains(permission)) {
        throw malformed();
      }
      add(sum, permission, grantee);
    }
    return sum.sum();
  }

  private static void add(Grants sum, String permission, XmlElement grantee) {
    String group = grantee.textOf("URI").orElse("");
    String id = grantee.textOf("ID").orElse("");
    if (group.isEmpty() == id.isEmpty()) {
      throw grantee.child("EmailAddress").isPresent() ? Grants.refusedAddress() : malformed();
    }
    if (group.isEmpty()) {
      sum.addPerson(permission, id);
    } else {
      sum.addGroup(permission, group);
    }
  }

  private void checkOwner(String id) {
    if (!id.equals(owner.id())) {
      throw new S3Exception(ErrorCode.ACCESS_DENIED, "The owner is " + owner.id() + ".");
    }
  }

  private static S3Exception malformed() {
    return new S3Exception(ErrorCode.MALFORMED_ACL);
  }
}
