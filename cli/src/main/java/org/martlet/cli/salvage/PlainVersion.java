package org.martlet.cli.salvage;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.control.operator.Words;
import org.martlet.objectserver.salvage.SalvagedVersion;
import org.martlet.objectserver.salvage.Unreadable;
import org.martlet.objectserver.state.DataVersion;
import org.martlet.objectserver.state.Forms;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.seal.CustomerKey;
import org.martlet.storageservice.seal.Encryption;
import org.martlet.storageservice.seal.Frames;
import org.martlet.storageservice.seal.SealedHead;
import org.martlet.storageservice.seal.Seals;

/// A version with its encryption taken off. The body of a large object is still its manifest.
final class PlainVersion {
  /// All that decrypts.
  record Keys(Seals seals, List<CustomerKey> customers) {}

  private final ObjectPath path;
  private final SalvagedVersion stored;
  private final DataVersion data;
  private final SealedHead head;
  private final Headers attributes;
  private final List<CustomerKey> customers;

  PlainVersion(ObjectPath path, SalvagedVersion stored, Keys keys) throws IOException {
    ObjectState state = stored.state();
    Headers sealed = Headers.of("ETag", Forms.shownEtag(state.data()));
    sealed.add("Content-Type", state.contentType().value());
    state.data().headers().entries().forEach(sealed::add);
    state.metadata().headers().entries().forEach(sealed::add);
    this.path = path;
    this.stored = stored;
    this.data = state.data();
    this.head = keys.seals.head(path, sealed);
    this.attributes = head.open();
    this.customers = keys.customers;
  }

  ObjectPath path() {
    return path;
  }

  Headers attributes() {
    return attributes;
  }

  Instant modified() {
    return data.timestamp().toInstant();
  }

  /// What clients have set.
  Map<String, String> metadata() {
    Map<String, String> shown = new TreeMap<>();
    attributes.forEach(
        (name, value) -> {
          if (!Attributes.isHidden(name)
              && (Attributes.kind(name).isReplacedByPost()
                  || FieldName.same(name, "Content-Type"))) {
            shown.put(Words.header(name), Words.header(value));
          }
        });
    return shown;
  }

  boolean isStaticManifest() {
    return attributes.contains(Attributes.SLO_FLAG);
  }

  /// Whether a manifest means this version by the hash.
  boolean hasEtag(String hash) {
    return Stream.of("ETag", Attributes.SLO_ETAG)
        .anyMatch(name -> Conditions.unquoted(attributes.getOr(name, "")).equals(hash));
  }

  /// With the segments of a static large object.
  ByteRange content() {
    return isStaticManifest()
        ? new ByteRange(0, ContainerInfo.number(attributes, Attributes.SLO_SIZE))
        : body();
  }

  ByteRange body() {
    return new ByteRange(0, isClear() ? data.size() : head.size());
  }

  /// @param range within [#body]
  InputStream open(ByteRange range) throws Unreadable {
    if (isClear() || range.length() == 0) {
      return new BlockingBody(stored.body(data, range)).stream();
    }
    ByteRange frames = Frames.around(range, head.size());
    return new BlockingBody(
            head.decryption(customerKey()).of(stored.body(data, frames), frames.start(), range))
        .stream();
  }

  private boolean isClear() {
    return head.encryption() instanceof Encryption.None;
  }

  private Optional<CustomerKey> customerKey() throws Unreadable {
    if (!(head.encryption() instanceof Encryption.Customer customer)) {
      return Optional.empty();
    }
    return Optional.of(
        customers.stream()
            .filter(customer.check()::fits)
            .findFirst()
            .orElseThrow(
                () -> new Unreadable("it needs its client's key of SSE-C: use --customer-key")));
  }
}
