package org.martlet.storageservice.container;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.Principal;

/// Those who have a reason to look for a container by its name alone, from the fewest to the most.
///
/// An audience is given something, perhaps under conditions or only single objects. Whether a
/// request is allowed is decided elsewhere.
public enum Audience {
  NOBODY,
  /// Browsers that ask for the CORS rules.
  WEB_PAGES,
  /// The users and accounts that an ACL or the policy names.
  GRANTEES,
  /// Everybody with a key.
  USERS,
  EVERYBODY;

  /// The beginnings of the attributes on which the audience depends.
  private static final List<String> ATTRIBUTES =
      List.of(
          "x-container-read",
          "x-container-write",
          "x-container-meta-access-control-allow-origin",
          ListingAttributes.CORS,
          ListingAttributes.OPEN_OBJECTS,
          ListingAttributes.OWNERSHIP,
          ListingAttributes.POLICY,
          ListingAttributes.PUBLIC_ACCESS_BLOCK);

  /// Elements of ACLs that give nothing by themselves.
  private static final Set<String> WITHOUT_EFFECT =
      Set.of("", PublicAcl.LISTINGS, PublicAcl.ALL_WRITE);

  /// Whether these changes of a container can change its audience.
  static boolean dependsOn(Headers attributes) {
    return attributes.names().stream()
        .anyMatch(name -> ATTRIBUTES.stream().anyMatch(start -> FieldName.startsWith(name, start)));
  }

  /// The widest audience of a container.
  static Audience of(ContainerInfo container) {
    return wider(withoutObjects(container), new ObjectGrants(container).audience());
  }

  /// The same without the ACLs of its objects.
  static Audience withoutObjects(ContainerInfo container) {
    Optional<BucketPolicy> policy = policy(container);
    if (policy.filter(BucketPolicy::allowsStrangers).isPresent()) {
      return EVERYBODY;
    }
    Audience ofCors = CorsRule.of(container).isEmpty() ? NOBODY : WEB_PAGES;
    return wider(
        ofAcl(acl(container), container),
        policy.filter(BucketPolicy::isOpening).isPresent() ? GRANTEES : ofCors);
  }

  /// The widest audience of an ACL of a container, or of an object in it.
  public static Audience ofAcl(String acl, ContainerInfo container) {
    boolean countsPublicAcls = !container.rules().blocked().ignoreAcls();
    return grantees(acl).stream()
        .map(Audience::ofGrantee)
        .filter(audience -> countsPublicAcls || audience == GRANTEES)
        .reduce(NOBODY, Audience::wider);
  }

  static Audience ofGrantee(String element) {
    if (element.equals(PublicAcl.USERS)) {
      return USERS;
    }
    return element.startsWith(".r:") ? EVERYBODY : GRANTEES;
  }

  private static Audience wider(Audience one, Audience other) {
    return one.includes(other) ? one : other;
  }

  /// The narrowest audience of a container to which the sender of a request belongs; empty if the
  /// container gives the sender nothing.
  ///
  /// @param sender empty without a key
  static Optional<Audience> with(Optional<Principal> sender, ContainerInfo container) {
    Set<String> groups = sender.map(Principal::groups).orElse(Set.of());
    if (grantees(acl(container)).stream().anyMatch(groups::contains)
        || new ObjectGrants(container).nameAnyOf(groups)
        || policy(container).filter(policy -> policy.allowsByName(sender)).isPresent()) {
      return Optional.of(GRANTEES);
    }
    return Optional.of(sender.isEmpty() ? EVERYBODY : USERS).filter(of(container)::includes);
  }

  public boolean includes(Audience other) {
    return compareTo(other) >= 0;
  }

  /// Both ACLs as one.
  private static String acl(ContainerInfo container) {
    return requireNonNullElse(container.readAcl(), "")
        + ","
        + requireNonNullElse(container.writeAcl(), "");
  }

  /// The elements of an ACL that give somebody something, decoded.
  static Set<String> grantees(String acl) {
    return Stream.of(acl.split(","))
        .map(PublicAcl::grantee)
        .map(PercentCoding::decodeLeniently)
        .filter(element -> !WITHOUT_EFFECT.contains(element) && !element.startsWith(".r:-"))
        .collect(Collectors.toSet());
  }

  /// The policy, unless the public access block keeps it from counting for other accounts.
  private static Optional<BucketPolicy> policy(ContainerInfo container) {
    boolean isRestricted = container.rules().blocked().restrict();
    return container.rules().policy().filter(policy -> !(isRestricted && policy.isPublic()));
  }
}
