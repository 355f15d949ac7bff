package org.martlet.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import com.google.common.primitives.Ints;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.config.Secret;
import org.martlet.common.http.PercentCoding;

/// An HTTP proxy through which requests leave the network.
///
/// @param authorization the value of `Proxy-Authorization`
public record OutgoingProxy(HostAndPort address, Optional<Secret> authorization) {
  private static final Pattern URL = Pattern.compile("(?i)(?:http://)?(?:([^/]*)@)?([^/@]+)/?");

  /// Tells the way to a server.
  @FunctionalInterface
  public interface Choice {
    Choice NONE = url -> Optional.empty();

    /// Empty for a direct connection.
    ///
    /// @throws IOException if the setting is not understood
    Optional<OutgoingProxy> to(URI url) throws IOException;
  }

  /// By `https_proxy`, `http_proxy` and `no_proxy`, or the same in capitals. Loopback needs none.
  public static Choice by(Map<String, String> variables) {
    return url -> {
      String name = url.getScheme() + "_proxy";
      String proxy = variable(variables, name);
      return proxy.isEmpty()
              || ProviderLink.isLoopback(host(url))
              || Splitter.onPattern("[,\\s]+")
                  .splitToStream(variable(variables, "no_proxy").toLowerCase(Locale.ROOT))
                  .anyMatch(exempt -> exempts(exempt, url))
          ? Optional.empty()
          : Optional.of(parse(name, proxy));
    };
  }

  /// Java's URI has neither host nor port if the name has an underscore.
  private static String authority(URI url) {
    return url.getRawAuthority().replaceFirst(".*@", "");
  }

  private static String host(URI url) {
    return authority(url).replaceFirst(":\\d*$", "");
  }

  private static String variable(Map<String, String> variables, String name) {
    return Stream.of(name, name.toUpperCase(Locale.ROOT))
        .map(spelling -> variables.getOrDefault(spelling, "").strip())
        .filter(value -> !value.isEmpty())
        .findFirst()
        .orElse("");
  }

  /// The message does not quote the value, which may have a password.
  private static OutgoingProxy parse(String name, String text) throws IOException {
    String expected = "the variable " + name + " must be http://[USER:PASSWORD@]HOST:PORT";
    Matcher url = URL.matcher(text);
    if (!url.matches()) {
      throw new IOException(expected);
    }
    try {
      return new OutgoingProxy(
          HostAndPort.fromString(url.group(2)).withDefaultPort(80),
          Optional.ofNullable(url.group(1))
              .map(user -> PercentCoding.decodeLeniently(user).getBytes(UTF_8))
              .map(user -> new Secret("Basic " + Base64.getEncoder().encodeToString(user))));
    } catch (IllegalArgumentException quotesTheValue) {
      throw new IOException(expected);
    }
  }

  /// @param entry `*`, a domain or an address, perhaps with a port, or a network
  private static boolean exempts(String entry, URI url) {
    String host = host(url).toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
    int slash = entry.indexOf('/');
    if (slash >= 0) {
      return isIn(host, entry.substring(0, slash), entry.substring(slash + 1));
    }
    int port =
        HostAndPort.fromString(authority(url))
            .getPortOrDefault(url.getScheme().equals("https") ? 443 : 80);
    String domain = entry.replaceAll("^\\*?\\.|[\\[\\]]", "");
    return entry.equals("*")
        || Stream.of(host, host + ":" + port)
            .anyMatch(name -> !domain.isEmpty() && ("." + name).endsWith("." + domain));
  }

  private static boolean isIn(String host, String network, String length) {
    Integer bits = Ints.tryParse(length);
    if (bits == null
        || !InetAddresses.isInetAddress(host)
        || !InetAddresses.isInetAddress(network)) {
      return false;
    }
    byte[] one = InetAddresses.forString(host).getAddress();
    byte[] other = InetAddresses.forString(network).getAddress();
    return one.length == other.length
        && new BigInteger(1, one).xor(new BigInteger(1, other)).bitLength()
            <= 8 * one.length - bits;
  }
}
