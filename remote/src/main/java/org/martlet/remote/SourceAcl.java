package org.martlet.remote;

import java.util.List;

/// The ACL of an S3 object.
///
/// @param owner the owner's canonical id
public record SourceAcl(String owner, List<Grant> grants) {
  public static final String EVERYBODY = "http://acs.amazonaws.com/groups/global/AllUsers";

  /// @param grantee a canonical id, the URI of a group, or an email address
  /// @param permission such as `READ` or `FULL_CONTROL`
  public record Grant(String grantee, String permission) {
    public boolean isForEverybody() {
      return grantee.equals(EVERYBODY);
    }
  }

  public SourceAcl withoutEverybody() {
    return new SourceAcl(owner, grants.stream().filter(one -> !one.isForEverybody()).toList());
  }

  /// Whether it grants nothing to anybody but the owner.
  public boolean isPrivate() {
    return grants.stream().allMatch(grant -> grant.grantee().equals(owner));
  }
}
