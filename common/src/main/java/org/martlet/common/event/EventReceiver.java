package org.martlet.common.event;

import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.Secret;

/// A web service that receives events: the table `[[event_receiver]]` of `cluster.toml`. Owners of
/// buckets refer to it by its [#arn]. So only the operator decides which addresses servers call.
///
/// @param name the name for rules
/// @param url the address for events
/// @param secret signs each message
/// @param authorization the value of that header field, such as a bearer token
/// @param connectTimeout the longest time for connecting
/// @param responseTimeout the longest time for an answer
/// @param concurrency how many events one server sends at once
/// @param queue how many events may wait for the receiver on one device
/// @param keep how long one event may wait
public record EventReceiver(
    String name,
    URI url,
    Optional<Secret> secret,
    Optional<Secret> authorization,
    Format format,
    Duration connectTimeout,
    Duration responseTimeout,
    int concurrency,
    int queue,
    Duration keep) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,64}");
  private static final String BEFORE_NAME = "arn:martlet:sqs::";
  private static final String AFTER_NAME = ":webhook";

  private static final Pattern ARN_OF_MINIO =
      Pattern.compile("arn:minio:sqs:[\\w-]{0,64}:(" + NAME + "):webhook");

  /// Whose messages the receiver expects.
  public enum Format {
    AMAZON,
    MINIO
  }

  public EventReceiver {
    if (!isName(name)) {
      throw new IllegalArgumentException(
          "name has 1 to 64 letters, digits, hyphens and underscores, not \"" + name + "\"");
    }
    if (!HttpWebhook.accepts(url)) {
      throw new IllegalArgumentException(
          "url is http://HOST... or https://HOST..., without a user: \"" + name + "\"");
    }
    if (!connectTimeout.isPositive() || !responseTimeout.isPositive() || !keep.isPositive()) {
      throw new IllegalArgumentException("a time of the receiver \"" + name + "\" is zero");
    }
  }

  public static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  /// The form in rules of a receiver's name.
  public static String arn(String name) {
    return BEFORE_NAME + name + AFTER_NAME;
  }

  /// The name of the background service that sends to a receiver.
  public static String service(String name) {
    return "events " + name;
  }

  /// The name of the receiver in an ARN; empty if it does not have this form.
  public static Optional<String> nameIn(String arn) {
    boolean isOne =
        arn.length() > BEFORE_NAME.length() + AFTER_NAME.length()
            && arn.startsWith(BEFORE_NAME)
            && arn.endsWith(AFTER_NAME);
    return isOne
        ? Optional.of(arn.substring(BEFORE_NAME.length(), arn.length() - AFTER_NAME.length()))
        : Optional.empty();
  }

  /// The same for MinIO's form, with any region.
  public static Optional<String> nameInArnOfMinio(String arn) {
    return Optional.of(ARN_OF_MINIO.matcher(arn))
        .filter(Matcher::matches)
        .map(parts -> parts.group(1));
  }

  /// Reads all receivers of a cluster.
  ///
  /// @throws IllegalArgumentException if two have the same name
  public static List<EventReceiver> readAll(ConfigTable root) {
    List<EventReceiver> all = root.tables("event_receiver", EventReceiver::read);
    Set<String> names = new HashSet<>();
    for (EventReceiver receiver : all) {
      if (!names.add(receiver.name)) {
        throw new IllegalArgumentException(
            "two tables [[event_receiver]] have the name \"" + receiver.name + "\"");
      }
    }
    return all;
  }

  static EventReceiver read(ConfigTable table) {
    return new EventReceiver(
        table.requiredText("name"),
        URI.create(table.requiredText("url")),
        table.optionalSecret("secret"),
        HttpWebhook.authorizationIn(table),
        table.choice("format", Format.AMAZON),
        table.duration("connect_timeout", Duration.ofSeconds(2)),
        table.duration("response_timeout", Duration.ofSeconds(10)),
        table.integer("concurrency", 4, 1, 64),
        table.integer("queue", 100_000, 1, 1_000_000),
        table.duration("keep", Duration.ofDays(7)));
  }
}
