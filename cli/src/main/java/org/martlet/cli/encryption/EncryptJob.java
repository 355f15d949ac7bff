package org.martlet.cli.encryption;

import org.martlet.cli.move.JobReport;
import org.martlet.cli.user.UserApi;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.jobs.BackfillRequests;

/// Asks a proxy about the job that encrypts stored objects.
final class EncryptJob {
  private static final JobReport.Kind KIND =
      new JobReport.Kind(
          "Encryption of stored objects",
          "encrypting",
          "no job: 'martlet encryption encrypt --all' starts one");

  private EncryptJob() {}

  static <B> JobReport ask(UserApi proxy, Operation<None, B, ?> operation, B body)
      throws UserApi.Refused {
    return KIND.ask(proxy, operation, None.NONE, body);
  }

  /// The state is `unknown` if the proxy cannot read the job.
  static JobReport ifKnown(UserApi proxy) {
    try {
      return ask(proxy, BackfillRequests.SHOW, None.NONE);
    } catch (UserApi.Refused e) {
      return KIND.unknown(String.valueOf(e.getMessage()));
    }
  }
}
