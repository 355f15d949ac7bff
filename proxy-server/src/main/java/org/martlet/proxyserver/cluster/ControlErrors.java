package org.martlet.proxyserver.cluster;

import java.io.IOException;
import org.martlet.control.api.ClusterFacts;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestAudit;

/// Turns the exceptions of [ClusterFacts] into the admin API's errors.
public final class ControlErrors {
  private ControlErrors() {}

  @FunctionalInterface
  public interface Question<T> {
    T ask() throws IOException, ClusterFacts.Refused;
  }

  @FunctionalInterface
  interface Change {
    void make() throws IOException, ClusterFacts.Refused;
  }

  public static <T> T asked(Question<T> question) {
    try {
      return question.ask();
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(String.valueOf(e.getMessage()));
    } catch (ClusterFacts.Refused e) {
      throw new ApiException(ApiCode.CONFLICT, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new ApiException(ApiCode.UNAVAILABLE, String.valueOf(e.getMessage()));
    }
  }

  /// The same for a change, whose audit entry gets the reason of a failure.
  static <T> T audited(RequestAudit entry, Question<T> change) {
    try {
      return asked(change);
    } catch (ApiException e) {
      entry.because(String.valueOf(e.text()));
      throw e;
    }
  }

  static None done(RequestAudit entry, Change change) {
    return audited(
        entry,
        () -> {
          change.make();
          return None.NONE;
        });
  }
}
