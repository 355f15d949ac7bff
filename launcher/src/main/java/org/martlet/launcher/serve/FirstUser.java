package org.martlet.launcher.serve;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Variables;
import org.martlet.launcher.role.SampleSecrets;
import org.martlet.proxyserver.auth.keys.KeyPair;
import org.martlet.proxyserver.s3.BucketName;

/// The operator, the access key and the buckets that variables ask for.
///
/// @param login `account:user`
/// @param key its secret is also the key with which the user logs in
record FirstUser(String login, Optional<KeyPair> key, List<String> buckets) {
  static final String USUAL_LOGIN = "main:admin";
  static final String USER = "MARTLET_USER";
  static final String ACCESS_KEY = "MARTLET_ACCESS_KEY";
  static final String SECRET_KEY = "MARTLET_SECRET_KEY";
  static final String BUCKETS = "MARTLET_BUCKETS";

  /// @throws UserMistake if a variable is wrong
  static FirstUser read(Map<String, String> environment) {
    return new FirstUser(
        Variables.value(environment, USER).map(FirstUser::login).orElse(USUAL_LOGIN),
        key(Variables.value(environment, ACCESS_KEY), Variables.value(environment, SECRET_KEY)),
        Variables.value(environment, BUCKETS).map(FirstUser::buckets).orElse(List.of()));
  }

  FirstUser withBuckets(List<String> more) {
    return new FirstUser(
        login, key, Stream.concat(buckets.stream(), more.stream()).distinct().toList());
  }

  String account() {
    return login.substring(0, login.indexOf(':'));
  }

  private static String login(String text) {
    if (!text.matches("[^:/\\s]+:\\S+")) {
      throw new UserMistake(USER + " is not of the form account:user, such as main:admin");
    }
    return text;
  }

  private static Optional<KeyPair> key(Optional<String> id, Optional<String> secret) {
    if (id.isEmpty() && secret.isEmpty()) {
      return Optional.empty();
    }
    if (id.isEmpty() || secret.isEmpty()) {
      throw new UserMistake(
          (id.isEmpty() ? ACCESS_KEY : SECRET_KEY)
              + " is missing: set an access key and its secret key, or neither for a random key");
    }
    if (SampleSecrets.isKnown(secret.get())) {
      throw new UserMistake(
          SECRET_KEY + " is a sample value that everybody knows: choose one, or set no key at all");
    }
    try {
      return Optional.of(new KeyPair(id.get(), secret.get()));
    } catch (IllegalArgumentException e) {
      throw new UserMistake(
          (KeyPair.isId(id.get()) ? SECRET_KEY : ACCESS_KEY) + " is wrong: " + e.getMessage(), e);
    }
  }

  private static List<String> buckets(String text) {
    List<String> names =
        Stream.of(text.split("[,\\s]+")).filter(name -> !name.isEmpty()).distinct().toList();
    for (String name : names) {
      if (!BucketName.isValid(name)) {
        throw new UserMistake(BUCKETS + " has the name " + name + ". " + BucketName.RULE);
      }
    }
    return names;
  }
}
