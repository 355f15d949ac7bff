package org.martlet.cli.user;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a field of JSON, or a column of a table, says about an access key. Only the letters and
/// digits of its name count, in either case. The first constant that fits is meant.
enum KeyField {
  ID("(aws|s3)?(accesskey(id)?|keyid)"),
  SECRET("(aws|s3)?secret((access)?key)?"),
  USER("(account)?user(name)?|login"),
  /// A word such as `enabled`.
  STATUS("(account|user|(access)?key)?(status|state)"),
  /// Whether it works.
  ON("(account|user|(access)?key)?(is)?(active|enabled|valid)"),
  /// Whether it does not.
  OFF(
      "(account|user|(access)?key)?(is)?"
          + "(disabled|inactive|suspended|expired|revoked|ended|deleted|locked|blocked)"),
  EXPIRY(".*(expir|until|notafter).*|validto|end(s|date|time)?"),
  /// That of a temporary key.
  TOKEN("(aws)?(session|security)token"),
  READ_ONLY("(is)?readonly"),
  POLICY("(session)?policy"),
  /// MinIO's user whose rights a service account has.
  PARENT("parent(user)?"),
  /// What Ceph lets a user do at most.
  OPERATIONS("opmask"),
  /// Ceph's users below a user, with rights of their own.
  SUBUSERS("subusers"),
  QUOTA(".*quota"),
  /// Known to limit nothing, or to repeat another field.
  REMARK("password|console.*|description|comments?|notes?|name|created.*|impliedpolicy|claims"),
  /// Limits that have no counterpart in a key.
  LIMIT(
      ".*(polic|permission|right|action|role|scope|allow|deny|restrict|memberof|group|notbefore).*"
          + "|buckets?|access(level|rules)?|acls?|grants?|prefix(es)?|paths?|validfrom"),
  UNKNOWN(".*");

  private static final Pattern OTHER_CHARACTERS = Pattern.compile("[^a-z0-9]");

  private final Pattern names;

  KeyField(String names) {
    this.names = Pattern.compile(names);
  }

  static KeyField of(String name) {
    String plain = OTHER_CHARACTERS.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
    return plain.length() > 64
        ? UNKNOWN
        : Stream.of(values())
            .filter(field -> field.names.matcher(plain).matches())
            .findFirst()
            .orElseThrow();
  }
}
