package org.martlet.proxyserver.s3.acl;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

  /// @param isBucket whether it is a bucket's: its READ allows only listing, and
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
    for (String grantee : grantees(access.read(), isBucket).keySet()) {
      if (withNames || grantee.startsWith(Grants.GROUPS)) {
        grant(out, grantee, grantee, "READ");
      }
    }
    for (String grantee : grantees(access.write(), false).keySet()) {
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

  /// The elements by the URI or id that shows them. A rule for everybody with exceptions stays as it is.
  private static ListMultimap<String, String> grantees(String acl, boolean withListings) {
    List<String> rest = new ArrayList<>(List.of(acl.split(",")));
    rest.removeIf(String::isEmpty);
    ListMultimap<String, String> grantees = LinkedListMultimap.create();
    boolean isEverybody =
        rest.contains(PublicAcl.EVERYBODY)
            && (!withListings || rest.contains(PublicAcl.LISTINGS))
            && rest.stream().noneMatch(element -> element.startsWith(".r:-"));
    for (String element : rest) {
      String name = PublicAcl.grantee(element);
      if (element.equals(PublicAcl.S3_GRANT + PublicAcl.EVERYBODY)
          || (isEverybody && List.of(PublicAcl.EVERYBODY, PublicAcl.LISTINGS).contains(element))) {
        grantees.put(Grants.ALL_USERS, element);
      } else if (name.equals(PublicAcl.USERS)) {
        grantees.put(Grants.USERS, element);
      } else {
        boolean isPlain = name.chars().allMatch(c -> c >= ' ' && c < 0x7f);
        grantees.put(isPlain ? name : PercentCoding.encodeLatin1(name, ":%"), element);
      }
    }
    return grantees;
  }

  /// @param stored the bucket's ACL. A grant that shows a part of it keeps that part as it is, so
  ///     that a client which adds one grantee takes nothing from those of Swift's ACLs
  Access read(byte[] document, Access stored) {
    XmlElement policy = new XmlReader().read(document, SHAPE);
    policy.child("Owner").flatMap(said -> said.textOf("ID")).ifPresent(this::checkOwner);
    List<XmlElement> grants =
        policy.child("AccessControlList").orElseThrow(AclDocument::malformed).all("Grant");
    Grants sum = new Grants(owner, isBucket);
    Map<String, ListMultimap<String, String>> shown =
        Map.of("READ", grantees(stored.read(), isBucket), "WRITE", grantees(stored.write(), false));
    for (XmlElement grant : grants) {
      String permission = grant.textOf("Permission").orElse("");
      XmlElement grantee = grant.child("Grantee").orElseThrow(AclDocument::malformed);
      if (!PERMISSIONS.contains(permission)) {
        throw malformed();
      }
      add(sum, permission, grantee, shown.getOrDefault(permission, ImmutableListMultimap.of()));
    }
    return sum.sum();
  }

  private static void add(
      Grants sum, String permission, XmlElement grantee, ListMultimap<String, String> shown) {
    String group = grantee.textOf("URI").orElse("");
    String id = grantee.textOf("ID").orElse("");
    if (group.isEmpty() == id.isEmpty()) {
      throw grantee.child("EmailAddress").isPresent() ? Grants.refusedAddress() : malformed();
    }
    if (shown.containsKey(group + id)) {
      sum.keep(permission, shown.get(group + id));
    } else if (group.isEmpty()) {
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
