package org.martlet.clusterclient.backend;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Standing;

/// Listing servers whose replicas can be told apart. Devices are named as in [BackendNode#key].
public interface ListingReplicas extends ListingServers {
  /// Who decides about an account or a container.
  Electorate electorate(ObjectPath path);

  /// The same servers, where all requests have the id of one client's request.
  default ListingReplicas within(String transactionId) {
    return this;
  }

  /// Asks the primaries of all rings at once. Devices that fail or stay silent are left out.
  ///
  /// @param enough whether these responses will do, so that the others get only a moment more
  Map<String, Response> survey(Ask head, Predicate<Map<String, Response>> enough)
      throws InterruptedException;

  @Override
  default List<Response> readAll(Ask ask) throws InterruptedException {
    Electorate electorate = electorate(ask.path());
    Map<String, Response> heads =
        survey(
            ask,
            some ->
                electorate.isHeard(Maps.transformValues(some, one -> Standing.of(one.headers()))));
    return List.copyOf(heads.values());
  }

  /// Reads from the first device that has it, which may be a handoff or lack changes.
  Response readAny(Ask ask) throws InterruptedException;

  /// Like [#change], and also tells the response of each device.
  Changed changeEach(Ask ask) throws InterruptedException;

  /// Sends the PUT of a container's row to the replicas of its account.
  Changed changeInAccount(Ask row) throws InterruptedException;

  /// @param result the response on which a quorum agrees
  /// @param responses those that had arrived by then
  record Changed(Response result, Map<String, Headers> responses) {}
}
