package org.martlet.cli.declare;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.user.DefaultAccount;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.control.operator.Sheet;
import picocli.CommandLine.Option;

/// Which buckets of a remote go into which existing buckets here.
public record SourcePlan(List<Pair> buckets) {
  /// @param sourceAccount empty for S3
  public record Pair(String sourceAccount, String sourceBucket, String account, String bucket) {}

  /// The options of the commands that make a plan.
  public static final class Options {
    @Option(
        names = "--account",
        paramLabel = "ACCOUNT",
        description = "The account here; default: your own, or the only one.")
    private @Nullable String account;

    @Option(
        names = "--bucket",
        required = true,
        paramLabel = "NAME",
        description = "A bucket of both sides; can be repeated.")
    private List<String> buckets = new ArrayList<>();
  }

  public static SourcePlan read(UserApi api, String remote, Options options) throws Refused {
    String account = new DefaultAccount(api).or(options.account);
    return new SourcePlan(
        options.buckets.stream().map(name -> new Pair("", name, account, name)).toList());
  }

  public void show(PrintWriter out, PrintWriter err) {
    buckets.forEach(pair -> out.println("bucket " + Sheet.shown(pair.bucket)));
  }

  public void carryOut(PrintWriter out) throws Refused {}
}
