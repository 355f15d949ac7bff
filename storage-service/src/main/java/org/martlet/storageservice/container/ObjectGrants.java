package org.martlet.storageservice.container;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.protocol.ListingAttributes;

/// Those whom the ACLs of a container's objects have ever named, as attributes of the container.
///
/// - Shape: `open-objects-to-<grantee>` beside [ListingAttributes#OPEN_OBJECTS]. The grantee is
///   `everybody`, `users`, the MD5 of a name, or `many` for names beyond [#MAX_NAMES]. With one
///   attribute for each, proxies can add them at the same time. Earlier releases record no
///   grantees; then there may be any.
final class ObjectGrants {
  private static final String TO = FieldName.lower(ListingAttributes.OPEN_OBJECTS) + "-to-";
  private static final String EVERYBODY = TO + "everybody";
  private static final String USERS = TO + "users";
  private static final String MANY = TO + "many";
  private static final int MAX_NAMES = 16;

  private final ContainerInfo container;
  private final Set<String> recorded;

  ObjectGrants(ContainerInfo container) {
    this.container = container;
    this.recorded = container.headers().subMap(TO, TO + Character.MAX_VALUE).keySet();
  }

  private boolean areUnknown() {
    return recorded.isEmpty() && container.header(ListingAttributes.OPEN_OBJECTS) != null;
  }

  /// The widest audience that they may have.
  Audience audience() {
    if (container.refusesAcls()) {
      return Audience.NOBODY;
    }
    if (BucketImport.mayOpenObjectsOf(container)) {
      return Audience.EVERYBODY;
    }
    boolean countsPublicAcls = !container.rules().blocked().ignoreAcls();
    if (countsPublicAcls && (areUnknown() || recorded.contains(EVERYBODY))) {
      return Audience.EVERYBODY;
    }
    if (areUnknown() || recorded.contains(MANY) || (countsPublicAcls && recorded.contains(USERS))) {
      return Audience.USERS;
    }
    return names(recorded) > 0 ? Audience.GRANTEES : Audience.NOBODY;
  }

  /// The audience that an object must have if it gives anything to a sender of this one. Any user
  /// may be a grantee whose name is not recorded.
  Audience neededFor(Audience ofSender) {
    return ofSender == Audience.USERS && lacksNames() ? Audience.GRANTEES : ofSender;
  }

  private boolean lacksNames() {
    return areUnknown() || recorded.contains(MANY);
  }

  /// Whether this user or group is a grantee by name, or could be one that is not recorded.
  boolean mayName(String name) {
    return nameAnyOf(Set.of(name)) || (lacksNames() && !container.refusesAcls());
  }

  /// Whether one of these users or groups is a grantee by name.
  boolean nameAnyOf(Set<String> groups) {
    return !recorded.isEmpty()
        && !container.refusesAcls()
        && groups.stream().map(ObjectGrants::ofName).anyMatch(recorded::contains);
  }

  /// The attributes that the container lacks for an object with this ACL.
  Headers missingFor(String acl) {
    Headers missing = new Headers();
    if (areUnknown()) {
      return missing;
    }
    Set<String> added =
        Audience.grantees(acl).stream()
            .map(ObjectGrants::attribute)
            .filter(attribute -> !recorded.contains(attribute))
            .collect(Collectors.toSet());
    boolean areTooMany = names(recorded) + names(added) > MAX_NAMES;
    added.stream()
        .map(attribute -> areTooMany && isOfName(attribute) ? MANY : attribute)
        .filter(attribute -> !recorded.contains(attribute))
        .forEach(
            attribute ->
                missing.set(attribute, "True").set(ListingAttributes.OPEN_OBJECTS, "True"));
    return missing;
  }

  private static String attribute(String grantee) {
    return switch (Audience.ofGrantee(grantee)) {
      case EVERYBODY -> EVERYBODY;
      case USERS -> USERS;
      case GRANTEES, WEB_PAGES, NOBODY -> ofName(grantee);
    };
  }

  private static String ofName(String name) {
    return TO + Md5.hex(name.getBytes(StandardCharsets.UTF_8));
  }

  private static boolean isOfName(String attribute) {
    return !Set.of(EVERYBODY, USERS, MANY).contains(attribute);
  }

  private static long names(Set<String> attributes) {
    return attributes.stream().filter(ObjectGrants::isOfName).count();
  }
}
