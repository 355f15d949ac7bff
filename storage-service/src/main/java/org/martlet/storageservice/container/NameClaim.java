package org.martlet.storageservice.container;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.Md5;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;

/// An account's claim to a bucket name, as two attributes of the container for that name.
///
/// - Shape: `claim-<MD5 of the account>` is `<time> <account>`. `audiences-<the same>` has a time
///   for each [Audience] from `WEB_PAGES` to the bucket's widest, with spaces between them. Earlier
///   releases write only the first attribute; then its time counts for all audiences.
///
/// @param at when the claim was made
/// @param since since when the bucket has had each of its audiences without a break
record NameClaim(String account, Timestamp at, Map<Audience, Timestamp> since) {
  private static final String CLAIM = FieldName.lower(ListingAttributes.CLAIM);
  private static final String AUDIENCES = FieldName.lower(ListingAttributes.AUDIENCES);
  private static final List<Audience> STORED =
      Stream.of(Audience.values()).filter(audience -> audience != Audience.NOBODY).toList();

  /// A claim of a bucket that has no audience yet.
  NameClaim(String account, Timestamp at) {
    this(account, at, Map.of());
  }

  /// The claims in the container for a name, one for each account, the oldest first.
  static List<NameClaim> in(ContainerInfo place) {
    List<NameClaim> claims = new ArrayList<>();
    for (String name : place.headers().keySet()) {
      if (name.startsWith(CLAIM)) {
        String audiences = place.header(AUDIENCES + name.substring(CLAIM.length()));
        parse(String.valueOf(place.header(name)), audiences).ifPresent(claims::add);
      }
    }
    claims.sort(Comparator.comparing(NameClaim::at).thenComparing(NameClaim::account));
    return claims;
  }

  private static Optional<NameClaim> parse(String claim, @Nullable String audiences) {
    int space = claim.indexOf(' ');
    try {
      Timestamp at = Timestamp.parse(claim.substring(0, Math.max(0, space)));
      Map<Audience, Timestamp> since = new EnumMap<>(Audience.class);
      if (audiences == null) {
        STORED.forEach(audience -> since.put(audience, at));
      } else {
        String[] times = audiences.split(" ", -1);
        for (int i = 0; i < Math.min(times.length, STORED.size()); i++) {
          since.put(STORED.get(i), Timestamp.max(at, Timestamp.parse(times[i])));
        }
      }
      return PercentCoding.decodeName(claim.substring(space + 1))
          .filter(account -> !account.isEmpty())
          .map(account -> new NameClaim(account, at, since));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// The same claim for a bucket with this widest audience: audiences that it had keep their times.
  NameClaim reaching(Audience widest, Timestamp now) {
    Map<Audience, Timestamp> changed = new EnumMap<>(Audience.class);
    STORED.stream()
        .filter(widest::includes)
        .forEach(audience -> changed.put(audience, since.getOrDefault(audience, now)));
    return new NameClaim(account, at, changed);
  }

  /// The same claim after a break in which the bucket lacked this audience, and so all wider ones.
  NameClaim regaining(Audience lost, Timestamp now) {
    Map<Audience, Timestamp> changed = new HashMap<>(since);
    changed.replaceAll((audience, before) -> audience.includes(lost) ? now : before);
    return new NameClaim(account, at, changed);
  }

  /// Since when the bucket has had an audience; the latest of all times if that is not recorded.
  Timestamp since(Audience audience) {
    return since.getOrDefault(audience, Timestamp.ofTicks(Timestamp.MAX_TICKS));
  }

  /// The attributes that store the claim.
  Headers attributes() {
    return attributes(
        at.internal() + " " + PercentCoding.encode(account),
        STORED.stream()
            .filter(since::containsKey)
            .map(audience -> since(audience).internal())
            .collect(Collectors.joining(" ")));
  }

  /// The attributes that remove the claim.
  Headers removal() {
    return attributes("", "");
  }

  private Headers attributes(String claim, String audiences) {
    String id = Md5.hex(account.getBytes(StandardCharsets.UTF_8));
    return Headers.of(CLAIM + id, claim, AUDIENCES + id, audiences);
  }
}
