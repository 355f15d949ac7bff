package org.martlet.storageservice.mirror.martlet;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import org.martlet.common.http.Body;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Failure;

/// Takes the messages of one mirror to its destination.
@FunctionalInterface
interface Channel {
  /// @param body is closed in any case
  Receipt exchange(Message.Ask ask, Body body) throws SourceFault, InterruptedException;

  /// @throws Failure `UNAVAILABLE` in place of a receipt that says `LATER`
  @CanIgnoreReturnValue
  default Receipt ask(Message.Ask ask, Body body) throws SourceFault, InterruptedException {
    Receipt receipt = exchange(ask, body);
    if (receipt.kind() == Receipt.Kind.LATER) {
      throw new Failure(Failure.Kind.UNAVAILABLE, receipt.text());
    }
    return receipt;
  }

  @CanIgnoreReturnValue
  default Receipt ask(Message.Ask ask) throws SourceFault, InterruptedException {
    return ask(ask, Body.empty());
  }
}
