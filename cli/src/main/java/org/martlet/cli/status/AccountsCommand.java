package org.martlet.cli.status;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.martlet.common.json.Json;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.control.status.AccountSurvey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `martlet accounts`: shows what accounts use.
@Command(
    name = "accounts",
    mixinStandardHelpOptions = true,
    description =
        "Show what each account uses, and its quota. The 1,000 that use the most space come first;"
            + " others are only counted.",
    footer = {
      "",
      "Exit code: 0 every device has answered; 1 some have not, so accounts may be missing; 2 no"
          + " server answers, or the command line is wrong."
    })
public final class AccountsCommand extends ReportCommand {
  @Option(names = "--json", description = "Print one JSON object (docs/reference/status.md).")
  private boolean json;

  @Override
  int run(ClusterSource cluster, PrintWriter out, PrintWriter err) {
    AccountSurvey.Report report = cluster.accounts();
    out.println(
        json ? Json.indented(report) : text(report, cluster.accountNames()).stripTrailing());
    if (!report.complete()) {
      err.println("martlet: not every device has answered; accounts may be missing");
      return UNWELL;
    }
    return WELL;
  }

  private static String text(AccountSurvey.Report report, AccountNames names) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("account", "buckets", "current objects", "size", "quota"));
    for (AccountSurvey.Account account : report.accounts()) {
      Long quota = account.quotaBytes();
      rows.add(
          List.of(
              names.shown(account.account()),
              Words.count(account.containers()),
              Words.count(account.objects()),
              Words.size(account.bytes()),
              quota == null ? "-" : Words.size(quota)));
    }
    String total =
        Words.count(report.count())
            + (report.count() == 1 ? " account, " : " accounts, ")
            + Words.size(report.bytes())
            + " with earlier versions and open uploads";
    return new Sheet().section(total).table(rows).toString();
  }
}
