package org.martlet.proxyserver.s3.sts;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.proxyserver.s3.query.QueryException;

/// The calls of STS, with the parameters that each takes.
enum StsAction {
  /// Session tags have no effect: no policy here can see them.
  ASSUME_ROLE(
      "AssumeRole",
      "DurationSeconds Policy RoleArn RoleSessionName ExternalId Tags.member.N.Key Tags.member.N.Value TransitiveTagKeys.member.N"),
  WITH_WEB_IDENTITY(
      "AssumeRoleWithWebIdentity",
      "DurationSeconds Policy RoleArn RoleSessionName WebIdentityToken WebIdentityAccessToken WebIdentityRefreshToken"),
  /// MinIO's own.
  WITH_LDAP_IDENTITY(
      "AssumeRoleWithLDAPIdentity", "DurationSeconds Policy RoleArn LDAPUsername LDAPPassword"),
  GET_SESSION_TOKEN("GetSessionToken", "DurationSeconds"),
  GET_CALLER_IDENTITY("GetCallerIdentity", "");

  private final String text;
  private final ImmutableList<String> parameters;

  StsAction(String text, String parameters) {
    this.text = text;
    this.parameters = ImmutableList.copyOf(Splitter.on(' ').omitEmptyStrings().split(parameters));
  }

  static StsAction named(String text) {
    return Stream.of(values())
        .filter(action -> action.text.equals(text))
        .findFirst()
        .orElseThrow(
            () ->
                new QueryException(
                    501,
                    "NotImplemented",
                    "Of Amazon's STS, this server has only the actions "
                        + Stream.of(values()).map(StsAction::text).collect(Collectors.joining(", "))
                        + "."));
  }

  String text() {
    return text;
  }

  List<String> parameters() {
    return parameters;
  }
}
