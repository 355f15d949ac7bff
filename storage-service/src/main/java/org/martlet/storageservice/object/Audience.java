package org.martlet.storageservice.object;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.PolicyEffect;
import org.martlet.storageservice.policy.PublicStatement;

/// How public an object is: who may read it without being named in an ACL or a policy. It follows
/// from the ACLs of object and container, the bucket policy, and the public access block.
///
/// This describes rules; it decides about no request.
public final class Audience {
  /// The audience in a word.
  public enum Readers {
    EVERYBODY,
    /// Everybody under conditions, such as an address or a referrer, or for some objects only.
    LIMITED,
    /// Every user of the cluster.
    USERS,
    /// Only the owners, and users whom a rule names.
    PRIVATE
  }

  /// A rule that lets unnamed senders read, or keeps them from it.
  private sealed interface Rule {
    record AllUsers() implements Rule {}

    /// @param elements of an ACL, in their order
    record Referrers(List<String> elements) implements Rule {}

    record OfPolicy(String account, String bucket, int statement) implements Rule {}
  }

  private final Set<Rule> grants = new HashSet<>();
  private final Set<Rule> denials = new HashSet<>();
  private boolean isEverybody;

  private Audience() {}

  /// The audience of an object that has these attributes, or will have them.
  public static Audience of(ContainerInfo container, ObjectPath object, Headers attributes) {
    ContainerInfo own = ObjectAcls.in(attributes).map(container::forObject).orElse(container);
    Audience audience = new Audience();
    for (Action action : List.of(Action.GET_OBJECT, Action.GET_OBJECT_VERSION)) {
      List<PublicStatement> statements =
          PublicStatement.about(own.rules(), action, object, ObjectTags.in(attributes).values());
      boolean isCurrent = action == Action.GET_OBJECT;
      boolean isCertain = audience.add(object, statements, isCurrent ? publicPart(own) : List.of());
      audience.isEverybody |= isCurrent && isCertain;
    }
    return audience;
  }

  /// The audience of a container's objects that have no ACL of their own.
  public static Audience of(ContainerInfo info, ObjectPath container) {
    return of(info, container, new Headers());
  }

  private static List<String> publicPart(ContainerInfo container) {
    return container.rules().blocked().ignoreAcls()
        ? List.of()
        : Stream.of(PublicAcl.withoutS3Grants(container.readAcl()).split(","))
            .filter(PublicAcl::isOfPublic)
            .map(PercentCoding::decodeLeniently)
            .filter(element -> !element.equals(PublicAcl.LISTINGS))
            .toList();
  }

  /// Adds the rules about one way to read.
  ///
  /// @return whether they let everybody read, under no condition
  private boolean add(ObjectPath path, List<PublicStatement> statements, List<String> acl) {
    Set<Rule> allowing = new HashSet<>();
    Set<Rule> denying = new HashSet<>();
    List<String> referrers = acl.stream().filter(one -> !one.equals(PublicAcl.USERS)).toList();
    // The last element that matches decides.
    boolean isOpen = !referrers.isEmpty() && referrers.getLast().equals(PublicAcl.EVERYBODY);
    if (referrers.stream().anyMatch(PublicAcl::isOpen)) {
      allowing.add(new Rule.Referrers(referrers));
    }
    if (acl.contains(PublicAcl.USERS)) {
      allowing.add(new Rule.AllUsers());
    }
    for (PublicStatement statement : statements) {
      boolean denies = statement.effect() == PolicyEffect.DENY;
      if (denies && statement.isCertain()) {
        return false;
      }
      String bucket = String.valueOf(path.container());
      (denies ? denying : allowing)
          .add(new Rule.OfPolicy(path.account(), bucket, statement.index()));
      isOpen |= statement.isCertain();
    }
    if (!allowing.isEmpty()) {
      grants.addAll(allowing);
      denials.addAll(denying);
    }
    return isOpen && denying.isEmpty();
  }

  public Readers readers() {
    if (isEverybody) {
      return Readers.EVERYBODY;
    }
    if (grants.isEmpty()) {
      return Readers.PRIVATE;
    }
    return grants.equals(Set.of(new Rule.AllUsers())) ? Readers.USERS : Readers.LIMITED;
  }

  /// Whether somebody may be in this audience who is not in the other. In doubt, it is so:
  /// conditions of different statements are not compared.
  public boolean exceeds(Audience other) {
    boolean isWithin =
        grants.isEmpty()
            || other.isEverybody
            || (other.grants.containsAll(grants) && denials.containsAll(other.denials));
    return !isWithin;
  }
}
