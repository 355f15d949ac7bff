package org.martlet.e2e.rights;

import static org.martlet.e2e.rights.Sender.ANONYMOUS;
import static org.martlet.e2e.rights.Sender.DEPUTY;
import static org.martlet.e2e.rights.Sender.GUEST;
import static org.martlet.e2e.rights.Sender.PARTNER;
import static org.martlet.e2e.rights.Sender.TEMP_URL;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.martlet.e2e.rights.Statement.Condition;

/// The conditions of generated policies, with the meanings that `docs/reference/permissions.md`
/// gives. None has `StringNotLike`, which exempts the observer.
final class Conditions {
  static final Condition NONE = new Condition("", (sender, need) -> true, false);

  private Conditions() {}

  /// Those that only some actions have.
  static List<Condition> ofObjects(String versionId) {
    String tag = "s3:ExistingObjectTag/class";
    return List.of(
        ofNeed(
            json("StringEquals", "s3:VersionId", versionId),
            need -> need.versionId().equals(Optional.of(versionId))),
        ofNeed(json("Null", "s3:VersionId", "true"), need -> need.versionId().isEmpty()),
        ofNeed(json("StringEquals", tag, "red"), Conditions::seesRed),
        ofNeed(json("StringNotEquals", tag, "red"), need -> !seesRed(need)));
  }

  /// Those that every action has. All requests come over loopback, without TLS.
  static List<Condition> ofClients(Bucket bucket) {
    Predicate<Sender> isCalledGuest = sender -> sender == GUEST || sender == PARTNER;
    Predicate<Sender> hasNoName = sender -> sender == ANONYMOUS || sender == TEMP_URL;
    return List.of(
        naming(json("IpAddress", "aws:SourceIp", "127.0.0.0/8"), sender -> true),
        ofSender(json("NotIpAddress", "aws:SourceIp", "127.0.0.0/8"), sender -> false),
        ofSender(json("Bool", "aws:SecureTransport", "false"), sender -> true),
        ofSender(json("DateLessThan", "aws:CurrentTime", "2001-01-01T00:00:00Z"), sender -> false),
        ofSender(json("StringEquals", "aws:username", "guest"), isCalledGuest),
        ofSender(json("StringNotEquals", "aws:username", "guest"), isCalledGuest.negate()),
        ofSender(
            json("StringEqualsIfExists", "aws:username", "guest"), isCalledGuest.or(hasNoName)),
        ofSender(json("StringEquals", "aws:PrincipalType", "User"), hasNoName.negate()),
        ofSender(
            json("ForAnyValue:StringEquals", "aws:groups", Clients.DEPUTIES),
            sender -> sender == DEPUTY),
        naming(
            json("StringEquals", "aws:PrincipalAccount", bucket.other().account()),
            Sender::isOfOtherAccount));
  }

  private static Condition ofNeed(String json, Predicate<Need> holds) {
    return new Condition(json, (sender, need) -> holds.test(need), false);
  }

  private static Condition ofSender(String json, Predicate<Sender> holds) {
    return new Condition(json, (sender, need) -> holds.test(sender), false);
  }

  private static Condition naming(String json, Predicate<Sender> holds) {
    return new Condition(json, (sender, need) -> holds.test(sender), true);
  }

  private static String json(String operator, String key, String value) {
    return "\"%s\":{\"%s\":\"%s\"}".formatted(operator, key, value);
  }

  private static boolean seesRed(Need need) {
    return need.object().filter(object -> object.tag().equals("red")).isPresent()
        && need.action().matches("GetObject(Version)?|.*(Tagging|Acl)");
  }
}
