package org.martlet.common.http.server;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.model.AddressRange;

/// The operator's own proxies in front of this one. They report the origin of a request in
/// `X-Forwarded-For` and `X-Forwarded-Proto`. These fields are ignored from all others, because
/// anybody can write them.
public final class TrustedProxies {
  public static final TrustedProxies NONE = new TrustedProxies(List.of(), List.of());

  private static final String HTTPS = "https";
  private static final Pattern WITH_PORT =
      Pattern.compile("\\[([^\\]]+)\\](?::[0-9]+)?|([0-9.]+):[0-9]+");

  private final List<String> addresses;
  private final List<AddressRange> ranges;

  private TrustedProxies(List<String> addresses, List<AddressRange> ranges) {
    this.addresses = addresses;
    this.ranges = ranges;
  }

  /// @param addresses single ones, or ranges such as `10.0.0.0/8`
  /// @throws IllegalArgumentException with the invalid text
  public static TrustedProxies of(List<String> addresses) {
    return new TrustedProxies(
        List.copyOf(addresses),
        addresses.stream()
            .map(
                text ->
                    AddressRange.parse(text)
                        .orElseThrow(
                            () ->
                                new IllegalArgumentException(
                                    "\"" + text + "\" is no address or range of addresses")))
            .toList());
  }

  /// If a file is read again without a change, the configurations are equal.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof TrustedProxies proxies && addresses.equals(proxies.addresses);
  }

  @Override
  public int hashCode() {
    return addresses.hashCode();
  }

  /// The origin of a request: the client of the outermost trusted proxy.
  ///
  /// @param address null if a trusted proxy reports a text that is not an address
  /// @param isSecure whether that connection uses TLS
  public record Origin(@Nullable InetAddress address, boolean isSecure) {}

  public Origin origin(InetSocketAddress peer, boolean isSecure, Headers headers) {
    InetAddress address = peer.getAddress();
    if (!isTrusted(address)) {
      return new Origin(address, isSecure);
    }
    List<String> protocols = split(headers, "X-Forwarded-Proto");
    boolean wasSecure =
        protocols.isEmpty() ? isSecure : protocols.stream().allMatch(HTTPS::equalsIgnoreCase);
    for (String hop : split(headers, "X-Forwarded-For").reversed()) {
      if (isTrusted(address)) {
        address = addressIn(hop);
      }
    }
    return new Origin(address, wasSecure);
  }

  /// Leaves out the port and the zone. Returns null for a text such as `unknown`.
  private static @Nullable InetAddress addressIn(String hop) {
    Matcher wrapped = WITH_PORT.matcher(hop);
    String host = wrapped.matches() ? wrapped.group(hop.startsWith("[") ? 1 : 2) : hop;
    int zone = host.indexOf('%');
    return AddressRange.single(zone < 0 ? host : host.substring(0, zone)).orElse(null);
  }

  private static List<String> split(Headers headers, String name) {
    return Stream.of(String.join(",", headers.all(name)).split(","))
        .map(String::strip)
        .filter(word -> !word.isEmpty())
        .toList();
  }

  public boolean isEmpty() {
    return ranges.isEmpty();
  }

  public boolean isTrusted(@Nullable InetAddress address) {
    return address != null && ranges.stream().anyMatch(range -> range.contains(address));
  }
}
