package org.martlet.proxyserver.s3.iam;

import com.google.common.collect.Maps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.auth.policy.Labels;
import org.martlet.proxyserver.auth.policy.NamedPolicy;
import org.martlet.proxyserver.s3.query.QueryException;
import org.martlet.proxyserver.s3.query.QueryForm;
import org.martlet.storageservice.policy.IdentityPolicy;

/// Reads the parameters of a call by Amazon's rules.
///
/// - Errors: a [QueryException].
record IamForm(QueryForm raw) {
  private static final Pattern PATH = Pattern.compile("/|/[!-~]{1,510}/");
  private static final Pattern PREFIX = Pattern.compile("/[!-~]{0,511}");
  private static final Pattern NAME = Pattern.compile("\\P{C}{1,256}");
  private static final Pattern DESCRIPTION = Pattern.compile("[\\P{C}\\t\\r\\n]{0,1000}");
  private static final String IN_TAGS = "[\\p{L}\\p{Z}\\p{N}_.:/=+@-]";
  private static final Pattern TAG_KEY = Pattern.compile("(?!(?i)aws:)" + IN_TAGS + "{1,128}");
  private static final Pattern TAG_VALUE = Pattern.compile(IN_TAGS + "{0,256}");
  private static final int MAX_TAGS = 50;

  /// Other APIs may have given names that Amazon would not.
  String name(String parameter) {
    return matching(parameter, NAME, "have 1 to 256 printable characters")
        .orElseGet(() -> raw.required(parameter));
  }

  IdentityPolicy document() {
    return NamedPolicy.parse(raw.required("PolicyDocument"));
  }

  /// Those of something new.
  Labels labels() {
    String description =
        matching("Description", DESCRIPTION, "have up to 1000 printable characters").orElse("");
    return tagging().apply(new Labels(path("Path").orElse("/"), description, Map.of()));
  }

  /// The change of `UpdateUser` or `UpdateGroup`.
  ///
  /// @param parameter the one with the name
  UnaryOperator<Labels> moving(String parameter) {
    if (raw.optional("New" + parameter).filter(next -> !next.equals(name(parameter))).isPresent()) {
      throw IamErrors.notImplemented(
          "Users and groups cannot be renamed, since ACLs and policies have their names. Make a new one; in Terraform, with -replace.");
    }
    Optional<String> path = path("NewPath");
    return old -> new Labels(path.orElse(old.path()), old.description(), old.tags());
  }

  UnaryOperator<Labels> tagging() {
    Map<String, String> given = new HashMap<>();
    for (String member : raw.members("Tags")) {
      String key = tagKey(member + ".Key");
      String value =
          matching(
                  member + ".Value",
                  TAG_VALUE,
                  "have up to 256 letters, digits, spaces and _.:/=+@-")
              .orElse("");
      if (given.put(key, value) != null) {
        throw QueryException.invalid("Two tags have the key " + key + ".");
      }
    }
    return old -> {
      Map<String, String> all = new HashMap<>(old.tags());
      all.putAll(given);
      if (all.size() > MAX_TAGS) {
        throw new QueryException(
            409, "LimitExceeded", "A user or a policy can have " + MAX_TAGS + " tags.");
      }
      return new Labels(old.path(), old.description(), all);
    };
  }

  UnaryOperator<Labels> untagging() {
    List<String> keys = raw.members("TagKeys").stream().map(this::tagKey).toList();
    return old ->
        new Labels(
            old.path(), old.description(), Maps.filterKeys(old.tags(), key -> !keys.contains(key)));
  }

  private String tagKey(String parameter) {
    return matching(
            parameter,
            TAG_KEY,
            "have 1 to 128 letters, digits, spaces and _.:/=+@-, and not begin with aws:")
        .orElseGet(() -> raw.required(parameter));
  }

  private Optional<String> path(String parameter) {
    return matching(
        parameter,
        PATH,
        "begin and end with /, and have up to 512 characters of ASCII without spaces");
  }

  String pathPrefix() {
    return matching("PathPrefix", PREFIX, "be the beginning of a path, such as /team/").orElse("/");
  }

  Paging paging() {
    return new Paging(
        raw.optional("Marker").orElse(""),
        Optional.of(raw.number("MaxItems", 1, 1000).orElse(100L).intValue()));
  }

  private Optional<String> matching(String parameter, Pattern pattern, String rule) {
    Optional<String> value = raw.optional(parameter);
    if (value.isPresent() && !pattern.matcher(value.get()).matches()) {
      throw QueryException.invalid(parameter + " must " + rule + ".");
    }
    return value;
  }
}
