package org.martlet.remote.sync;

import com.google.common.base.Ascii;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.martlet.common.json.OrEmpty;
import org.martlet.remote.RemoteAccess;

/// Clusters that sync containers with each other: a section of Swift's
/// `container-sync-realms.conf`.
///
/// @param key signs what this cluster sends
/// @param key2 is accepted, too
/// @param clusters their URLs up to `/v1`, by their names
/// @param current the name of this cluster, for `/info`
/// @param ca as [RemoteAccess#ca]
/// @param allowHttp whether requests may come and go without TLS
/// @param accounts those of this cluster that may send and receive; empty for all
/// @param maxFileSize in bytes; larger objects are sent as segments
public record Realm(
    String key,
    Optional<String> key2,
    Map<String, String> clusters,
    Optional<String> current,
    Optional<String> ca,
    @OrEmpty boolean allowHttp,
    @OrEmpty List<String> accounts,
    Optional<Long> maxFileSize) {

  private static final long SWIFTS_MAX_FILE_SIZE = (5L << 30) + 2;
  private static final int MAX_CLUSTERS = 64;

  /// A name of a realm or a cluster as it is compared: Swift ignores the case.
  public static String normal(String name) {
    return Ascii.toUpperCase(name);
  }

  /// @throws IllegalArgumentException that tells the operator what is wrong
  public static String checkedName(String name) {
    require(
        name.matches("[A-Za-z0-9][\\w.-]{0,62}"),
        "the name of a realm or a cluster has 1 to 63 letters, digits, '.', '-' and '_', and begins with a letter or digit");
    return normal(name);
  }

  /// The same with names and URLs in their stored form.
  ///
  /// @param account gives that of an account
  /// @throws IllegalArgumentException that tells the operator what is wrong
  public Realm checked(UnaryOperator<String> account) {
    keys().forEach(one -> RemoteAccess.checkText("a realm's key", one));
    require(
        !clusters.isEmpty() && clusters.size() <= MAX_CLUSTERS,
        "a realm has 1 to " + MAX_CLUSTERS + " clusters");
    Map<String, String> urls = new TreeMap<>();
    clusters.forEach((name, url) -> urls.put(checkedName(name), checkedUrl(url)));
    require(urls.size() == clusters.size(), "the names of two clusters differ only in case");
    Optional<String> own = current.map(Realm::normal);
    require(
        own.map(urls::containsKey).orElse(true),
        "the current cluster must be one of the realm's clusters");
    require(largestBody() >= 1 << 20, "the largest file has at least 1 MiB");
    return new Realm(
        key,
        key2,
        urls,
        own,
        ca,
        allowHttp,
        accounts.stream().map(account).distinct().sorted().toList(),
        maxFileSize);
  }

  private String checkedUrl(String url) {
    URI parsed = RemoteAccess.parse(url);
    require(
        parsed.getRawPath().matches("/v1(\\.0)?"),
        "the URL of a cluster looks like https://HOST[:PORT]/v1");
    require(
        allowHttp || parsed.getScheme().equals("https"),
        "the signature of container sync protects no content: use https://, or --allow-http on a network that you trust");
    access(url).authorities();
    return parsed.toString();
  }

  public List<String> keys() {
    return Stream.concat(Stream.of(key), key2.stream()).toList();
  }

  public boolean admits(String account) {
    return accounts.isEmpty() || accounts.contains(account);
  }

  public Optional<String> url(String cluster) {
    return Optional.ofNullable(clusters.get(normal(cluster)));
  }

  public long largestBody() {
    return maxFileSize.orElse(SWIFTS_MAX_FILE_SIZE);
  }

  /// How to connect to a cluster. Nobody logs in there.
  RemoteAccess access(String url) {
    Optional<String> none = Optional.empty();
    return new RemoteAccess(
        url, none, none, Optional.empty(), none, key, none, none, ca, none, List.of(), false);
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  @Override
  public String toString() {
    return "(hidden)";
  }
}
