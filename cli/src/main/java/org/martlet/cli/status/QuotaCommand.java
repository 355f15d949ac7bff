package org.martlet.cli.status;

import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.GivenBucket;
import org.martlet.cli.options.Numbers;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.DefaultAccount;
import org.martlet.cli.user.NamedLogin;
import org.martlet.cli.user.StorageAccounts;
import org.martlet.cli.user.UserApi;
import org.martlet.common.json.Json;
import org.martlet.common.model.ByteSize;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;
import org.martlet.control.where.WhereReport;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.auth.api.UserRequests;
import org.martlet.proxyserver.cluster.StatusRequests;
import org.martlet.proxyserver.usage.Quota;
import org.martlet.proxyserver.usage.QuotaRequests;
import org.martlet.proxyserver.usage.UsageRequests;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet quota`.
@Command(
    name = "quota",
    mixinStandardHelpOptions = true,
    description = {
      "Show or set the quota of an account or a bucket.",
      "Operators set the quotas of accounts; owners set those of their buckets. A limit that you leave out is not changed."
    },
    footer = {"", ApiCommand.EXIT_CODES})
public final class QuotaCommand extends ApiCommand {
  private static final String NONE = "none";

  @Mixin private NamedLogin login = new NamedLogin();

  @Parameters(paramLabel = "ACCOUNT[/BUCKET]", description = "Such as main, or main/photos.")
  private String name = "";

  @Option(
      names = "--bytes",
      paramLabel = "SIZE|none",
      description = "The maximum size, such as 500GiB; none removes the limit.")
  private @Nullable String bytes;

  @Option(
      names = "--objects",
      paramLabel = "N|none",
      description = "The maximum number of objects; none removes the limit.")
  private @Nullable String objects;

  @Option(
      names = "--policy-name",
      paramLabel = "NAME",
      description = "Use the account's quota for this storage policy.")
  private @Nullable String policy;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  @Override
  protected void run(PrintWriter out) throws UserApi.Refused {
    GivenBucket given = GivenBucket.parse(name);
    boolean isBucket = given.account().isPresent() || name.startsWith("s3://");
    if (isBucket && policy != null) {
      throw new UserMistake("--policy-name is for accounts, not for buckets");
    }
    Quota wanted =
        new Quota(
            limit(
                bytes, text -> ByteSize.parse(text).bytes(), "--bytes takes a size such as 500GiB"),
            limit(
                objects,
                text -> Long.parseUnsignedLong(Numbers.ungrouped(text)),
                "--objects takes a whole number from 0"));
    Quota quota;
    try (UserApi api = login.open()) {
      if (isBucket) {
        var whose = new QuotaRequests.OfBucket(new DefaultAccount(api).of(given), given.bucket());
        quota = update(api, QuotaRequests.OF_BUCKET, QuotaRequests.SET_OF_BUCKET, whose, wanted);
      } else {
        checkAccount(api, given.bucket());
        var whose = new QuotaRequests.OfAccount(given.bucket(), Optional.ofNullable(policy));
        quota = update(api, QuotaRequests.OF_ACCOUNT, QuotaRequests.SET_OF_ACCOUNT, whose, wanted);
      }
    }
    if (json) {
      out.println(Json.indented(quota));
    } else {
      out.println(Sheet.shown((isBucket ? "bucket   " : "account  ") + given));
      out.println("bytes    " + quota.bytes().map(Words::size).orElse("no limit"));
      out.println("objects  " + quota.objects().map(Words::count).orElse("no limit"));
    }
  }

  /// Setting the quota of an unknown account creates it, which is rarely what is meant.
  private void checkAccount(UserApi api, String account) throws UserApi.Refused {
    boolean isForbidden = false;
    try {
      if (hasUsers(api, StorageAccounts.ifTold(api).shown(account))
          || api.call(UsageRequests.OF_ACCOUNT, new UsageRequests.OfAccount(account)).buckets()
              > 0) {
        return;
      }
    } catch (UserApi.Refused e) {
      if (e.status() >= 500) {
        throw e;
      }
      isForbidden = e.status() != 404;
    }
    Optional<String> bucket = bucketNamed(api, account);
    if (bucket.isPresent()) {
      throw new UserApi.Refused(
          404,
          Sheet.shown(
              "%s is a bucket, not an account. For the bucket, run: martlet quota %s"
                  .formatted(account, bucket.get())));
    }
    if (!isForbidden) {
      err()
          .println(
              Sheet.shown("warning: there is no account " + account + " with users or buckets"));
    }
  }

  private static boolean hasUsers(UserApi api, String account) throws UserApi.Refused {
    try {
      return api.firstUsers().configured().orElse(List.of()).stream()
              .anyMatch(one -> one.user().startsWith(account + ":"))
          || !api.call(UserRequests.LIST, new UserRequests.Query(account, "", Optional.of(1)))
              .users()
              .isEmpty();
    } catch (UserApi.Refused e) {
      if (e.status() >= 500) {
        throw e;
      }
      return false;
    }
  }

  /// A bucket of this name as `ACCOUNT/BUCKET`: in any account for operators, else in the own one.
  private static Optional<String> bucketNamed(UserApi api, String name) throws UserApi.Refused {
    try {
      WhereReport found = api.call(StatusRequests.WHERE, new StatusRequests.OfPath("s3://" + name));
      return Optional.of(found.path())
          .filter(path -> !found.notFound() && path.lastIndexOf('/') > 0)
          .map(path -> StorageAccounts.ifTold(api).shownIn(path).substring(1));
    } catch (UserApi.Refused e) {
      if (e.status() == 400) {
        // Several accounts have one.
        return Optional.of("ACCOUNT/" + name);
      }
      DefaultAccount own = new DefaultAccount(api);
      Optional<String> account = own.find();
      return account.isPresent() && own.hasBucket(account.get(), name)
          ? Optional.of(account.get() + "/" + name)
          : Optional.empty();
    }
  }

  /// Sets the limits that the options name, and returns all.
  private <P extends Record> Quota update(
      UserApi api,
      Operation<P, None, Quota> get,
      Operation<P, Quota, None> set,
      P whose,
      Quota given)
      throws UserApi.Refused {
    Quota old = api.call(get, whose);
    Quota wanted =
        new Quota(
            bytes == null ? old.bytes() : given.bytes(),
            objects == null ? old.objects() : given.objects());
    if (bytes != null || objects != null) {
      api.call(set, whose, wanted);
    }
    return wanted;
  }

  private static Optional<Long> limit(
      @Nullable String text, Function<String, Long> parser, String usage) {
    try {
      return Optional.ofNullable(text).filter(given -> !given.equals(NONE)).map(parser);
    } catch (IllegalArgumentException e) {
      throw new UserMistake(usage + ", or " + NONE, e);
    }
  }
}
