package org.martlet.proxyserver.auth.operator;

import java.util.List;
import java.util.Optional;
import org.martlet.common.audit.AuditQuery;
import org.martlet.common.audit.AuditSearch;
import org.martlet.common.json.OrEmpty;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;

/// Shows operators the audit log.
public record AuditRequests(AuditSearch search) {
  public static final Operation<Search, None, AuditSearch.Page> SEARCH =
      Operation.read(
              "searchAuditLog",
              "GET /audit",
              Right.READER,
              "Finds entries of the audit log, the newest first.")
          .with(Search.class)
          .returns(AuditSearch.Page.class)
          .refusing("Only operators may read the audit log.")
          .lenient();

  /// What [AuditQuery] reads.
  public record Search(
      @OrEmpty String kind,
      @OrEmpty String outcome,
      @OrEmpty String user,
      @OrEmpty String text,
      @OrEmpty String before,
      Optional<Integer> limit) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(SEARCH.to(this::find));
  }

  private AuditSearch.Page find(AdminCall<Search, None> call) throws InterruptedException {
    return search
        .find(query(call.request()))
        .orElseThrow(() -> new ApiException(503, "Too many searches are running: try again."));
  }

  private static AuditQuery query(RequestContext request) {
    try {
      return AuditQuery.parse(request.received().rawQuery());
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(String.valueOf(e.getMessage()));
    }
  }
}
