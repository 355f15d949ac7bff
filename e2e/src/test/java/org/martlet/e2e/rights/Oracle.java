package org.martlet.e2e.rights;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Who has which right, by `docs/use/access.md` and the pages on policies, ACLs and the public
/// access block. Change it only together with them.
///
/// @param identities the statements of all identity policies
record Oracle(Bucket bucket, List<Statement> policy, List<Statement> identities, State state) {
  /// What ACLs can give.
  static final List<String> OF_ACLS =
      List.of(
          "GetObject",
          "GetObjectAttributes",
          "PutObject",
          "DeleteObject",
          "AbortMultipartUpload",
          "ListMultipartUploadParts",
          "GetBucketLocation",
          "ListBucket",
          "ListBucketVersions",
          "ListBucketMultipartUploads");

  /// Stands for all that a bucket policy can give: each pattern of [Policies] matches one of them.
  static final List<String> OF_POLICIES =
      Stream.concat(
              OF_ACLS.stream(),
              Stream.of(
                  "GetObjectVersion",
                  "DeleteObjectVersion",
                  "GetObjectTagging",
                  "PutObjectTagging",
                  "PutObjectAcl",
                  "PutObjectRetention",
                  "PutObjectLegalHold",
                  "GetObjectRetention",
                  "BypassGovernanceRetention",
                  "PutBucketAcl"))
          .toList();

  private static final Set<String> BY_READ_ACL = Set.of("ListBucket", "ListBucketVersions");
  private static final Set<String> BY_WRITE_ACL = Set.of("PutObject", "DeleteObject");
  private static final Set<String> OF_OWNERS =
      Set.of(
          "PutObjectAcl",
          "PutObjectVersionAcl",
          "PutBucketAcl",
          "PutObjectRetention",
          "PutObjectLegalHold",
          "PutBucketObjectLockConfiguration",
          "BypassGovernanceRetention");

  /// What the expiry of a new object takes, in a cluster whose expiries keep versions.
  static List<Need> ofExpiry(String key, State state) {
    Need delete = Need.of("DeleteObject", key);
    return state.settings().isSuspended()
        ? List.of(delete, Need.of("DeleteObjectVersion", key).waivedFor(Need.Waiver.DELETERS))
        : List.of(delete);
  }

  /// What it takes to end the content of a version without naming it.
  static Need ofEnding(Version version, State state) {
    Need removal = Need.of("DeleteObject", version, Optional.of(version.id()));
    return state.keeps(version) ? removal : removal.waivedFor(Need.Waiver.DELETERS);
  }

  /// Whether only a bypass can change the version's retention to this one.
  static boolean weakens(Version version, String mode, Instant until) {
    return !version.mode().isEmpty()
        && (!mode.equals(version.mode()) || until.isBefore(version.until()));
  }

  List<Need> missing(Sender sender, List<Need> needs) {
    return needs.stream().filter(need -> !allows(sender, need)).toList();
  }

  boolean allows(Sender sender, Need need) {
    if (sender == Sender.READ_ONLY_KEY && !need.onlyReads()) {
      return false;
    }
    if (need.action().equals("ConfigureContainer")) {
      return sender == Sender.OWNER; // the deputy is always under a Deny
    }
    if (says(identities, false, sender, need) || passesOnTooMuch(sender, need)) {
      return false;
    }
    if (need.action().equals("GetBucketPolicy")) {
      return sender.owns();
    }
    if (says(policy, false, sender, need)) {
      return false;
    }
    if (need.action().equals("PutBucketPublicAccessBlock")) {
      return sender.owns();
    }
    if (sender == Sender.TEMP_URL && need.action().equals("DeleteObjectVersion")) {
      return isWaived(sender, need);
    }
    return sender.owns()
        || (sender == Sender.PARTNER && !OF_OWNERS.contains(need.action()))
        || isGranted(sender, need)
        || (namesTheOnlyVersion(need)
            && !says(policy, false, sender, need.withoutVersionInAction())
            && !says(identities, false, sender, need.withoutVersionInAction())
            && isGranted(sender, need.withoutVersionInAction()))
        || isWaived(sender, need);
  }

  private boolean isGranted(Sender sender, Need need) {
    return (says(policy, true, sender, need) && !isRestricted(sender))
        || (sender.isOfAccount() && says(identities, true, sender, need))
        || aclAllows(sender, need);
  }

  /// A sender gives others nothing that an identity policy denies it under any condition.
  private boolean passesOnTooMuch(Sender sender, Need need) {
    return need.passesOn().stream()
        .anyMatch(
            passed ->
                identities.stream()
                    .anyMatch(s -> !s.allows() && s.mayApply(sender, passed, bucket)));
  }

  private boolean namesTheOnlyVersion(Need need) {
    return need.versionId().isPresent() && state.settings().versioning().isEmpty();
  }

  private boolean says(List<Statement> statements, boolean allow, Sender sender, Need need) {
    return statements.stream()
        .anyMatch(s -> s.allows() == allow && s.applies(sender, need, bucket));
  }

  private boolean isRestricted(Sender sender) {
    return state.settings().block().contains("RestrictPublicBuckets")
        && policy.stream().anyMatch(Statement::isPublic)
        && !sender.isOfAccount();
  }

  private boolean isWaived(Sender sender, Need need) {
    return switch (need.waiver()) {
      case NOBODY -> false;
      case SWIFT_WRITERS -> names(state.settings().swiftGrants(), "WRITE", sender);
      case DELETERS -> allows(sender, need.withoutVersionInAction().waivedFor(Need.Waiver.NOBODY));
      case EVERYBODY -> true;
    };
  }

  private boolean aclAllows(Sender sender, Need need) {
    Set<String> ofBucket = state.settings().grants();
    if (need.action().equals("GetObject")) {
      Set<String> ofSwift = state.settings().swiftGrants();
      Set<String> ofObject = need.object().map(Version::grants).orElse(ofSwift);
      return names(ofSwift, "READ", sender)
          || (!need.isOfEach() && grants(ofObject, "READ", sender));
    }
    return (BY_READ_ACL.contains(need.action()) && grants(ofBucket, "READ", sender))
        || (BY_WRITE_ACL.contains(need.action()) && grants(ofBucket, "WRITE", sender));
  }

  private boolean grants(Set<String> grants, String permission, Sender sender) {
    boolean asGroup =
        grants.contains(permission + " AllUsers")
            || (sender != Sender.ANONYMOUS && grants.contains(permission + " AuthenticatedUsers"));
    return names(grants, permission, sender)
        || (asGroup && !state.settings().block().contains("IgnorePublicAcls"));
  }

  private boolean names(Set<String> grants, String permission, Sender sender) {
    return (sender == Sender.GUEST && grants.contains(permission + " " + bucket.tenant().guest()))
        || (sender.isOfOtherAccount()
            && grants.contains(permission + " " + bucket.other().account()));
  }

  /// Whether the verdict would be the other one without identity policies.
  boolean turnsOnIdentityPolicies(Sender sender, Attempt attempt) {
    Oracle without = new Oracle(bucket, policy, List.of(), state);
    return attempt.isPossible()
        && missing(sender, attempt.needs()).isEmpty()
            != without.missing(sender, attempt.needs()).isEmpty();
  }
}
