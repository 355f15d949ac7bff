package org.martlet.containerserver.server;

import org.martlet.common.budget.Priority;
import org.martlet.common.http.Request;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendPath;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.containerserver.server.device.ListingDevice;
import org.martlet.containerserver.server.device.ListingFormat;

/// A request with its parsed path and its local device.
record Call(Request request, BackendPath target, ListingDevice device) {
  String method() {
    return request.method();
  }

  ObjectPath path() {
    return target.path();
  }

  /// The threads for this request.
  DeviceLane lane() {
    return device.lane(Priority.of(request));
  }

  RequestFields fields() {
    return new RequestFields(request.headers());
  }

  Query query() {
    return Query.parse(request.rawQuery());
  }

  /// The format for a listing or an error.
  ListingFormat format() {
    return ListingFormat.choose(query().get("format"), request.headers().get("Accept"));
  }
}
