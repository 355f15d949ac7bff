package org.martlet.storageservice.object;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.storageservice.container.ContainerInfo;

/// A symlink: an object without a body that refers to another one.
///
/// It is stored in the same attributes as in Swift; container servers get it together with the
/// ETag.
///
/// @param account the target's account; empty for the link's own
/// @param container the target's container
/// @param object the target's name
/// @param etag the ETag that the target must have; empty if the link accepts any content
/// @param bytes the target's length when its ETag was checked; empty if it was not checked yet
public record Symlink(
    Optional<String> account,
    String container,
    String object,
    Optional<String> etag,
    @OrEmpty OptionalLong bytes) {

  public static final String SHOWN_AS = "X-Symlink-Target";

  private static final String LISTED_AS = "symlink_target";
  private static final String OF_NOTHING = Md5.hex(new byte[0]);

  /// The link in an object's attributes; empty if the object is no link.
  public static Optional<Symlink> of(Headers attributes) {
    String[] target =
        PercentCoding.decodeName(attributes.getOr(Attributes.SYMLINK_TARGET, ""))
            .orElse("")
            .split("/", 2);
    if (target.length < 2 || target[0].isEmpty() || target[1].isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Symlink(
            Optional.ofNullable(attributes.get(Attributes.SYMLINK_ACCOUNT))
                .flatMap(PercentCoding::decodeName),
            target[0],
            target[1],
            Optional.ofNullable(attributes.get(Attributes.SYMLINK_ETAG)),
            attributes.contains(Attributes.SYMLINK_BYTES)
                ? OptionalLong.of(ContainerInfo.number(attributes, Attributes.SYMLINK_BYTES))
                : OptionalLong.empty()));
  }

  /// The path of the target.
  ///
  /// @param link the link's own path
  public ObjectPath from(ObjectPath link) {
    return ObjectPath.object(account.orElse(link.account()), container, object);
  }

  /// Turns attributes into those of this link.
  public Headers addTo(Headers attributes) {
    put(
        attributes,
        Attributes.SYMLINK_TARGET,
        Optional.of(PercentCoding.encodePath(container + "/" + object)));
    put(attributes, Attributes.SYMLINK_ACCOUNT, account.map(PercentCoding::encodePath));
    put(attributes, Attributes.SYMLINK_ETAG, etag);
    put(attributes, Attributes.SYMLINK_BYTES, optional(bytes).map(String::valueOf));
    return attributes.set(Attributes.LISTED_ETAG, listed(attributes));
  }

  /// Adds the headers by which Swift's API describes it.
  public void showIn(Headers headers) {
    headers.set(SHOWN_AS, PercentCoding.encodePath(container + "/" + object));
    account.ifPresent(name -> headers.set(SHOWN_AS + "-Account", PercentCoding.encodePath(name)));
    etag.ifPresent(tag -> headers.set(SHOWN_AS + "-Etag", tag));
    bytes.ifPresent(length -> headers.set(SHOWN_AS + "-Bytes", length));
  }

  private static void put(Headers attributes, String name, Optional<String> value) {
    value.ifPresentOrElse(text -> attributes.set(name, text), () -> attributes.remove(name));
  }

  private static Optional<Long> optional(OptionalLong value) {
    return value.isPresent() ? Optional.of(value.getAsLong()) : Optional.empty();
  }

  /// The ETag for listings, with other parameters kept, such as the ETag of a large object.
  private String listed(Headers attributes) {
    Map<String, String> parameters = new LinkedHashMap<>();
    String[] parts = attributes.getOr(Attributes.LISTED_ETAG, "").split(";");
    for (int i = 1; i < parts.length; i++) {
      String[] pair = parts[i].strip().split("=", 2);
      if (pair.length == 2 && !FieldName.lower(pair[0]).startsWith(LISTED_AS)) {
        parameters.put(pair[0], pair[1]);
      }
    }
    parameters.put(LISTED_AS, attributes.getOr(Attributes.SYMLINK_TARGET, ""));
    account.ifPresent(
        name -> parameters.put(LISTED_AS + "_account", PercentCoding.encodePath(name)));
    etag.ifPresent(tag -> parameters.put(LISTED_AS + "_etag", tag));
    bytes.ifPresent(length -> parameters.put(LISTED_AS + "_bytes", Long.toString(length)));
    StringBuilder text = new StringBuilder(OF_NOTHING);
    parameters.forEach((name, value) -> text.append("; ").append(name).append('=').append(value));
    return text.toString();
  }

  /// Copies further attributes that describe the target's content, e.g. those of a large object.
  ///
  /// @param target the attributes of the target with this link's ETag
  public Symlink pinnedTo(Headers target, Headers attributes) {
    String listed = target.getOr(Attributes.LISTED_ETAG, "");
    String large = target.getOr(Attributes.SLO_ETAG, "");
    int parameters = listed.indexOf(';');
    if (parameters >= 0) {
      attributes.set(Attributes.LISTED_ETAG, OF_NOTHING + listed.substring(parameters));
    } else if (!large.isEmpty()) {
      attributes.set(Attributes.LISTED_ETAG, OF_NOTHING + "; slo_etag=" + large);
    }
    String length = target.contains(Attributes.SLO_SIZE) ? Attributes.SLO_SIZE : "Content-Length";
    return new Symlink(
        account, container, object, etag, OptionalLong.of(ContainerInfo.number(target, length)));
  }
}
