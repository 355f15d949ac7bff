package org.martlet.cli.user;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.GivenBucket;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.usage.QuotaRequests;
import tools.jackson.databind.JsonNode;

/// The account that a command means if it names none: that of the user who has logged in, or else
/// the cluster's only one.
///
/// - Errors: those of [UserApi]; a [UserMistake] if the account must be named.
public record DefaultAccount(UserApi api) {
  /// Lists what belongs to a user or an account.
  @FunctionalInterface
  interface Listing {
    List<JsonNode> of(String whose) throws Refused;
  }

  /// Empty without a log-in, unless all users are in one account.
  public Optional<String> find() throws Refused {
    return api.isCluster() ? api.firstUsers().onlyAccount() : Optional.of(api.identity().account());
  }

  /// @param option the value of `--account`
  public String or(@Nullable String option) throws Refused {
    return option != null ? option : find().orElseThrow(() -> unclear("say --account ACCOUNT"));
  }

  /// The account of a bucket.
  public String of(GivenBucket name) throws Refused {
    return name.account().isPresent()
        ? name.account().get()
        : find().orElseThrow(() -> unclear("write ACCOUNT/" + name));
  }

  /// Whether there is such a bucket, as far as the user may know.
  public boolean hasBucket(String account, String bucket) throws Refused {
    try {
      api.call(QuotaRequests.OF_BUCKET, new QuotaRequests.OfBucket(account, bucket));
      return true;
    } catch (Refused e) {
      if (e.status() >= 500) {
        throw e;
      }
      return false;
    }
  }

  /// The login for `USER` or `ACCOUNT:USER`.
  public String login(String name) throws Refused {
    return name.contains(":")
        ? name
        : find().orElseThrow(() -> unclear("write ACCOUNT:" + name)) + ":" + name;
  }

  /// All are found before a command changes any of them.
  List<String> logins(List<String> names) throws Refused {
    List<String> logins = new ArrayList<>();
    for (String name : names) {
      logins.add(login(name));
    }
    return logins;
  }

  private static UserMistake unclear(String remedy) {
    return new UserMistake("the cluster has users in several accounts, or in none: " + remedy);
  }

  /// Takes a name without a colon for an account, or else for a user of the default account.
  List<JsonNode> list(String whose, Listing listing) throws Refused {
    if (whose.isEmpty() || whose.contains(":")) {
      return listing.of(whose);
    }
    try {
      List<JsonNode> all = listing.of(whose);
      return all.isEmpty() ? ofUser(whose, listing) : all;
    } catch (Refused e) {
      List<JsonNode> all = e.status() == 403 ? ofUser(whose, listing) : List.of();
      if (all.isEmpty()) {
        throw e;
      }
      return all;
    }
  }

  private List<JsonNode> ofUser(String name, Listing listing) throws Refused {
    Optional<String> account = find();
    return account.isEmpty() ? List.of() : listing.of(account.get() + ":" + name);
  }
}
