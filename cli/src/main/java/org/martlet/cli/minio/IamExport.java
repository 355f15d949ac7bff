package org.martlet.cli.minio;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.config.Secret;
import tools.jackson.databind.JsonNode;

/// The content of the archive of `mc admin cluster iam export`. All names are MinIO's.
///
/// @param policies their documents by their names; of MinIO's own ones, those that somebody has
/// @param notes what else the archive has, in words
public record IamExport(
    Map<String, JsonNode> policies,
    List<Group> groups,
    List<User> users,
    List<ServiceAccount> serviceAccounts,
    List<String> notes) {
  static final String FOLDER = "iam-assets";

  /// Whether something works at MinIO.
  ///
  /// @param doubts what the archive says of it that is not understood, and might limit it
  public record Status(boolean isEnabled, List<String> doubts) {}

  public record Group(String name, Status status, Set<String> members, List<String> policies) {}

  /// @param name also the id of an access key with this secret
  public record User(String name, Secret secret, Status status, List<String> policies) {}

  /// An access key with the rights of its parent, or fewer.
  ///
  /// @param isExternal whether the parent is a user of LDAP or OpenID Connect
  /// @param groups those that count for it besides the parent's
  public record ServiceAccount(
      String id,
      Secret secret,
      String parent,
      boolean isExternal,
      List<String> groups,
      Status status,
      Optional<Instant> expires,
      Optional<JsonNode> policy,
      String description) {}

  public static boolean isIn(Archive archive) {
    return archive.files(FOLDER).keySet().stream().anyMatch(IamReader.FILES::contains);
  }

  /// @throws org.martlet.control.operator.UserMistake if it is not whole, or not of this form
  public static IamExport of(Archive archive) {
    return new IamReader(archive).read();
  }

  public List<Group> groupsOf(String user) {
    return groups.stream().filter(group -> group.members.contains(user)).toList();
  }

  /// Whether that is the root user, and has service accounts. MinIO lists all users but that one.
  public boolean hasRoot(String name) {
    return users.stream().noneMatch(user -> user.name.equals(name))
        && serviceAccounts.stream().anyMatch(key -> key.parent.equals(name) && !key.isExternal);
  }
}
