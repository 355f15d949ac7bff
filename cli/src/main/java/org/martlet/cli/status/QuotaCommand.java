package org.martlet.cli.status;

import java.io.PrintWriter;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.NamedLogin;
import org.martlet.cli.user.UserApi;
import org.martlet.common.json.Json;
import org.martlet.common.model.ByteSize;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.usage.Quota;
import org.martlet.proxyserver.usage.QuotaRequests;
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
      "Operators limit accounts, and owners their buckets. A limit that you do not name stays."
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
      description = "The most bytes, such as 500GiB.")
  private @Nullable String bytes;

  @Option(names = "--objects", paramLabel = "N|none", description = "The most objects.")
  private @Nullable String objects;

  @Option(
      names = "--policy",
      paramLabel = "NAME",
      description = "The account's quota in this storage policy.")
  private @Nullable String policy;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  @Override
  protected void run(PrintWriter out) throws UserApi.Refused {
    String[] parts = name.split("/", 2);
    if (parts.length == 2 && policy != null) {
      throw new UserMistake("--policy is for accounts, not for buckets");
    }
    Quota quota =
        parts.length == 2
            ? update(
                QuotaRequests.OF_BUCKET,
                QuotaRequests.SET_OF_BUCKET,
                new QuotaRequests.OfBucket(parts[0], parts[1]))
            : update(
                QuotaRequests.OF_ACCOUNT,
                QuotaRequests.SET_OF_ACCOUNT,
                new QuotaRequests.OfAccount(name, Optional.ofNullable(policy)));
    if (json) {
      out.println(Json.indented(quota));
    } else {
      out.println(Sheet.shown((parts.length == 2 ? "bucket   " : "account  ") + name));
      out.println("bytes    " + quota.bytes().map(Words::size).orElse("no limit"));
      out.println("objects  " + quota.objects().map(Words::count).orElse("no limit"));
    }
  }

  /// Sets the limits that the options name, and returns all.
  private <P extends Record> Quota update(
      Operation<P, None, Quota> get, Operation<P, Quota, None> set, P whose)
      throws UserApi.Refused {
    Optional<Long> newBytes =
        limit(bytes, text -> ByteSize.parse(text).bytes(), "--bytes takes a size such as 500GiB");
    Optional<Long> newObjects =
        limit(objects, Long::parseUnsignedLong, "--objects takes a whole number from 0");
    try (UserApi api = login.open()) {
      Quota old = api.call(get, whose);
      Quota wanted =
          new Quota(
              bytes == null ? old.bytes() : newBytes, objects == null ? old.objects() : newObjects);
      if (bytes != null || objects != null) {
        api.call(set, whose, wanted);
      }
      return wanted;
    }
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
