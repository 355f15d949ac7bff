package org.martlet.proxyserver.s3.replication;

import com.google.common.base.Strings;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.mirror.MirrorTarget;

/// A destination as a rule names it.
///
/// @param remote empty for a bucket of the same account
/// @param account empty if the rule names none
record NamedDestination(String remote, String account, String bucket) {
  private static final String REMOTE = "([a-z0-9][a-z0-9_-]{0,62})";

  /// Terraform takes only ARNs of Amazon's partitions, so the remote can also precede a slash.
  private static final Pattern ARN =
      Pattern.compile(
          "arn:(?:aws:s3:::(?:"
              + REMOTE
              + "/)?|martlet:replication::"
              + REMOTE
              + ":)(\\w[\\w.-]{0,254})");

  static Optional<NamedDestination> parse(String arn, String account) {
    Matcher parts = ARN.matcher(arn);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String remote = Strings.nullToEmpty(parts.group(1)) + Strings.nullToEmpty(parts.group(2));
    return Optional.of(new NamedDestination(remote, account, parts.group(3)));
  }

  static NamedDestination of(MirrorTarget target) {
    return new NamedDestination(target.remote(), target.account(), target.bucket());
  }

  MirrorTarget as(MirrorTarget.Kind kind) {
    return new MirrorTarget(kind, remote, "", account, bucket);
  }

  String arn() {
    return (remote.isEmpty() ? "arn:aws:s3::" : "arn:martlet:replication::" + remote)
        + ":"
        + bucket;
  }
}
