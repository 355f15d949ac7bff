package org.martlet.control.status;

import java.io.IOException;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.control.cluster.Cluster;
import org.martlet.storageservice.container.ListingPart;

/// Finds out whether tenants have buckets in a storage policy.
public final class PolicyBuckets {
  private PolicyBuckets() {}

  /// True also if it cannot tell: a server is silent, or the accounts are too many to ask.
  public static boolean mayExist(Cluster cluster, StoragePolicy policy) {
    try (StorageNodes nodes = new StorageNodes(cluster)) {
      AccountSurvey.Report report = new AccountSurvey(cluster, cluster.timing()).take(nodes);
      return !report.complete()
          || report.count() > report.accounts().size()
          || report.accounts().stream().anyMatch(one -> mayHave(nodes, one.account(), policy));
    } catch (IOException e) {
      return true;
    }
  }

  private static boolean mayHave(StorageNodes nodes, String account, StoragePolicy policy) {
    Response page = nodes.list(ObjectPath.account(account), ListingPart.first(1));
    page.body().close();
    String count = "X-Account-Storage-Policy-" + policy.name() + "-Container-Count";
    return !page.isSuccess() || !page.headers().getOr(count, "0").equals("0");
  }
}
