package org.martlet.launcher.serve;

import static org.martlet.launcher.serve.FirstUser.ACCESS_KEY;
import static org.martlet.launcher.serve.FirstUser.BUCKETS;
import static org.martlet.launcher.serve.FirstUser.SECRET_KEY;
import static org.martlet.launcher.serve.FirstUser.USER;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.config.NearestName;
import org.martlet.control.admission.JoinSecret;
import org.martlet.control.operator.UserMistake;

/// Finds variables that seem to be meant for the server, but that it does not read: MinIO's, and
/// misspelled ones. Those in the form of a setting, with two underscores, are checked with their
/// files. No message has a value.
public final class StrayVariables {
  private static final String OURS = "MARTLET_";
  private static final String MINIO = "MINIO_";
  private static final String FILE = "_FILE";

  /// These may also end in `_FILE`.
  private static final List<String> WITH_FILES =
      List.of(ACCESS_KEY, SECRET_KEY, USER, BUCKETS, JoinSecret.VARIABLE);

  private static final List<String> KNOWN =
      Stream.concat(
              WITH_FILES.stream().flatMap(name -> Stream.of(name, name + FILE)),
              Stream.of(
                      "ACCEPT_SAMPLE_SECRETS",
                      "BUILD",
                      "CACHE",
                      "DISKS",
                      "HEALTH_PORTS",
                      "HEAP",
                      "HOME",
                      "JAVA_HOME",
                      "JVM_OPTS",
                      "MEMORY")
                  .map(name -> OURS + name))
          .toList();

  /// By what follows either prefix, as other servers and their images call it.
  private static final Map<String, String> SYNONYMS =
      Map.of(
          "(ROOT|ADMIN)_USER(NAME)?|(ROOT_|S3_|AWS_)?ACCESS_?KEY(_ID)?|KEY_ID", ACCESS_KEY,
          "(ROOT_|ADMIN_)?(PASS(WORD)?|SECRET)|(ROOT_|S3_|AWS_)?SECRET_?(ACCESS_)?KEY|KEY",
              SECRET_KEY,
          "(DEFAULT_|CREATE_)?BUCKETS?(_NAMES?)?", BUCKETS,
          "USER_?NAME", USER);

  /// Other such names with MinIO's prefix belong to its clients.
  private static final List<String> OF_MINIO =
      List.of("ROOT_USER", "ROOT_PASSWORD", "ACCESS_KEY", "SECRET_KEY", "DEFAULT_BUCKETS");

  /// Kubernetes and Docker make these for each service, also for one named martlet or minio.
  private static final Pattern OF_SERVICE =
      Pattern.compile(".*_(SERVICE_HOST|SERVICE_PORT(_.*)?|PORT_[0-9]+_(TCP|UDP|SCTP)(_.*)?)");

  private StrayVariables() {}

  /// @return a warning about those that do no harm, if there are any
  /// @throws UserMistake if the server would run without something that one of them asks for
  static Optional<String> check(Map<String, String> environment) {
    List<String> problems = new ArrayList<>();
    List<String> unread = new ArrayList<>();
    for (String name : candidates(environment)) {
      Optional<String> meant = meant(name).filter(right -> !isSet(environment, right));
      if (meant.isPresent()) {
        problems.add("%s is not a variable of Martlet: name it %s".formatted(name, meant.get()));
      } else {
        MinioRestrictions.advice(name, environment.getOrDefault(name, ""))
            .ifPresentOrElse(
                advice -> problems.add(name + " is not a variable of Martlet: " + advice),
                () -> unread.add(name));
      }
    }
    if (!problems.isEmpty()) {
      throw new UserMistake(String.join("\n", problems));
    }
    return Optional.of(String.join(", ", unread))
        .filter(names -> !names.isEmpty())
        .map(names -> "these variables have no effect: " + names + ". See martlet serve --help");
  }

  /// The variables about a first key or buckets, by any name.
  public static List<String> ofFirstUser(Map<String, String> environment) {
    List<String> first = List.of(ACCESS_KEY, SECRET_KEY, USER, BUCKETS);
    return Stream.concat(
            first.stream().filter(name -> isSet(environment, name)),
            candidates(environment).stream()
                .filter(
                    name ->
                        meant(name).map(StrayVariables::stem).filter(first::contains).isPresent()))
        .toList();
  }

  private static List<String> candidates(Map<String, String> environment) {
    return new TreeMap<>(environment)
        .entrySet().stream()
            .filter(one -> !one.getValue().isEmpty() && !one.getValue().startsWith("tcp://"))
            .map(Map.Entry::getKey)
            .filter(name -> !KNOWN.contains(name) && !name.contains("__"))
            .filter(name -> !OF_SERVICE.matcher(name).matches())
            .filter(name -> name.startsWith(MINIO) || isOurs(name))
            .toList();
  }

  /// Also with a slip in the prefix, if the rest is of Martlet.
  private static boolean isOurs(String name) {
    String prefix = name.toUpperCase(Locale.ROOT).split("[_-]", 2)[0];
    int slips = NearestName.distance(prefix + "_", OURS);
    boolean isNear = slips == 1 || isAnagram(prefix + "_", OURS);
    return slips == 0 || (isNear && meant(name).isPresent());
  }

  private static Optional<String> meant(String name) {
    String upper = name.toUpperCase(Locale.ROOT).replace('-', '_');
    String rest = stem(upper.substring(upper.indexOf('_') + 1));
    if (upper.startsWith(MINIO) && !OF_MINIO.contains(rest)) {
      return Optional.empty();
    }
    Optional<String> synonym =
        SYNONYMS.entrySet().stream()
            .filter(one -> rest.matches(one.getKey()))
            .map(Map.Entry::getValue)
            .findAny();
    return synonym
        .or(() -> nearest(OURS + rest))
        .map(right -> upper.endsWith(FILE) && WITH_FILES.contains(right) ? right + FILE : right);
  }

  private static Optional<String> nearest(String name) {
    // Two letters make another word of a short one, as HOST of HOME.
    return KNOWN.stream()
        .filter(
            known ->
                NearestName.distance(name, known) <= 1
                    || isAnagram(name, known)
                    || (NearestName.distance(name, known) == 2
                        && known.length() > OURS.length() + 5))
        .min(Comparator.comparingInt(known -> NearestName.distance(name, known)));
  }

  private static boolean isAnagram(String one, String other) {
    return one.chars().sorted().boxed().toList().equals(other.chars().sorted().boxed().toList());
  }

  private static String stem(String name) {
    return name.endsWith(FILE) ? name.substring(0, name.length() - FILE.length()) : name;
  }

  private static boolean isSet(Map<String, String> environment, String name) {
    String stem = stem(name);
    return Stream.of(stem, stem + FILE)
        .filter(KNOWN::contains)
        .anyMatch(one -> !environment.getOrDefault(one, "").isBlank());
  }
}
