package org.martlet.background.backend;

import org.martlet.common.http.Body;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.CodedBody;

/// Reads bodies that lie in fragments.
@FunctionalInterface
public interface CodedBodies {
  /// All stored bytes, which the caller reads or closes.
  Body open(ObjectPath owner, CodedBody body) throws HttpFault;
}
