package org.martlet.common.fragment;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CodedBody;

/// What one device has of one body.
///
/// @param indexes of its fragments there, ascending; usually one
/// @param home the index whose primary the device is by its own ring; 0 for whole copies
/// @param described present if there is a fragment
public record FragmentsHere(
    List<Integer> indexes, OptionalInt home, Optional<Described> described) {

  /// What every fragment of a body says about it.
  public record Described(ObjectPath owner, CodedBody body) {}

  public FragmentsHere {
    indexes = List.copyOf(indexes);
    indexes.forEach(FragmentName::checkIndex);
    home.ifPresent(FragmentName::checkIndex);
    if (indexes.isEmpty() != described.isEmpty()) {
      throw new IllegalArgumentException("fragments and their description do not come together");
    }
  }

  /// Reads the response to [FragmentRequests#look].
  ///
  /// @throws IllegalArgumentException if it is malformed
  public static FragmentsHere in(Headers response) {
    String indexes = response.get(BackendHeaders.FRAGMENT_INDEXES);
    String home = response.get(BackendHeaders.FRAGMENT_HOME);
    return new FragmentsHere(
        indexes == null
            ? List.of()
            : Arrays.stream(indexes.split(",", Scheme.MAX_FRAGMENTS))
                .map(Integer::valueOf)
                .toList(),
        home == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(home)),
        CodedBody.in(response).map(body -> new Described(owner(response), body)));
  }

  private static ObjectPath owner(Headers response) {
    return ObjectPath.parseObject(
        Objects.requireNonNullElse(
            PercentCoding.decode(response.getOr(BackendHeaders.FRAGMENT_OWNER, "")), ""));
  }

  public Headers headers() {
    Headers to = new Headers();
    home.ifPresent(index -> to.set(BackendHeaders.FRAGMENT_HOME, index));
    if (described.isPresent()) {
      to.add(
          BackendHeaders.FRAGMENT_INDEXES,
          indexes.stream().map(String::valueOf).collect(Collectors.joining(",")));
      to.add(
          BackendHeaders.FRAGMENT_OWNER,
          PercentCoding.encodePath(described.get().owner().toString()));
      to.add(Attributes.CODED, described.get().body().text());
    }
    return to;
  }
}
