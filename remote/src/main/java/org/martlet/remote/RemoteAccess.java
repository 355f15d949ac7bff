package org.martlet.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.json.OrEmpty;

/// What an operator says about another store: where it is, and how to log in.
///
/// @param url of S3, of Swift's proxy or TempAuth, or of Keystone
/// @param accessKey for S3
/// @param user for TempAuth, or with a project for Keystone
/// @param applicationCredential its id, for Keystone
/// @param secret the secret key, key or password
/// @param region of S3, or in Keystone's catalog
/// @param storageUrl in place of the one that Swift's log-in names
/// @param ca certificates as PEM, which are trusted in place of Java's authorities
/// @param sessionToken of a temporary key of S3
/// @param buckets the only ones of S3 that imports see, for a key that may not list them
/// @param virtualHosts whether S3 wants the bucket in the host name
public record RemoteAccess(
    String url,
    Optional<String> accessKey,
    Optional<String> user,
    Optional<Project> project,
    Optional<String> applicationCredential,
    String secret,
    Optional<String> region,
    Optional<String> storageUrl,
    Optional<String> ca,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<String> sessionToken,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @OrEmpty List<String> buckets,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @OrEmpty boolean virtualHosts) {
  public static final int MAX_CA = 32_000;
  public static final int MAX_TEXT = 512;
  public static final String REGION = "[\\w.-]{1,64}";

  /// A project of Keystone, with its domain and the user's.
  public record Project(String name, String domain, String userDomain) {}

  public static RemoteAccess s3(String url, String accessKey, String secret) {
    return of(url, Optional.of(accessKey), Optional.empty(), secret);
  }

  public static RemoteAccess tempAuth(String url, String user, String key) {
    return of(url, Optional.empty(), Optional.of(user), key);
  }

  private static RemoteAccess of(
      String url, Optional<String> accessKey, Optional<String> user, String secret) {
    return new RemoteAccess(
        url,
        accessKey,
        user,
        Optional.empty(),
        Optional.empty(),
        secret,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        false);
  }

  /// @throws IllegalArgumentException that tells the operator what is wrong
  public void check() {
    URI root = parse(url);
    require(
        Stream.of(accessKey, user, applicationCredential).filter(Optional::isPresent).count() == 1,
        "give exactly one of an access key (S3), a user (Swift) and an application credential (Keystone)");
    require(project.isEmpty() || user.isPresent(), "a project goes only with a user");
    checkText("the secret", secret);
    user.ifPresent(name -> checkText("the user", name));
    applicationCredential.ifPresent(id -> checkText("the application credential", id));
    project.stream()
        .flatMap(given -> Stream.of(given.name, given.domain, given.userDomain))
        .forEach(name -> checkText("a project or domain", name));
    require(
        region.orElse("none").matches(REGION),
        "a region has up to 64 letters, digits, '.', '-' and '_'");
    if (accessKey.isPresent()) {
      require(
          accessKey.get().matches("[!-~]{1,512}"),
          "an access key has 1 to 512 ASCII characters, without spaces");
      require(
          root.getRawPath().isEmpty(),
          "the URL of an S3 store ends after its host and port: leave out the bucket");
      require(storageUrl.isEmpty(), "only Swift has a storage URL");
      require(
          sessionToken.orElse("none").matches("[!-~]{1,8192}"),
          "a session token has 1 to 8192 ASCII characters, without spaces");
      require(
          buckets.size() <= 100
              && buckets.stream()
                  .allMatch(name -> name != null && name.matches("\\w[\\w.-]{0,254}")),
          "name up to 100 buckets, each with letters, digits, '.', '-' and '_'");
      require(
          !virtualHosts || !InetAddresses.isInetAddress(server(root).getHost()),
          "virtual hosts need a URL with a host name, not with an address");
    } else {
      require(
          sessionToken.isEmpty() && buckets.isEmpty() && !virtualHosts,
          "only S3 has session tokens, named buckets and virtual hosts");
      require(
          region.isEmpty() || usesKeystone(),
          "TempAuth has no regions; for Keystone, name the project");
      require(
          usesKeystone() || !root.getRawPath().endsWith("/v3"),
          "this is the URL of a Keystone: name the project, too");
    }
    List<URI> urls =
        Stream.concat(Stream.of(root), storageUrl.stream().map(RemoteAccess::parse)).toList();
    require(
        authorities().isEmpty() || urls.stream().anyMatch(one -> one.getScheme().equals("https")),
        "a CA file needs a URL with https://");
  }

  public boolean usesKeystone() {
    return project.isPresent() || applicationCredential.isPresent();
  }

  /// The access key, user or application credential.
  public String login() {
    return accessKey.or(() -> user).or(() -> applicationCredential).orElseThrow();
  }

  /// The certificates of [#ca].
  public List<X509Certificate> authorities() {
    if (ca.isEmpty()) {
      return List.of();
    }
    byte[] pem = ca.get().getBytes(UTF_8);
    require(
        pem.length <= MAX_CA,
        "the CA file has more than " + MAX_CA + " bytes: give only the authority of this store");
    String problem = "the CA file must have certificates as PEM, and nothing else";
    try {
      var found =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(pem));
      require(!found.isEmpty() && !ca.get().contains("PRIVATE KEY"), problem);
      return found.stream().map(X509Certificate.class::cast).toList();
    } catch (CertificateException e) {
      throw new IllegalArgumentException(problem, e);
    }
  }

  /// A URL without slashes at its end. The error does not repeat it, since it may hold a password.
  ///
  /// @throws IllegalArgumentException if it is none that can be used
  public static URI parse(String url) {
    String problem =
        "a URL must look like https://HOST[:PORT][/PATH] or http://..., without a user, password or query";
    require(url.length() <= MAX_TEXT && url.matches("https?://[^?#]+"), problem);
    try {
      URI parsed = new URI(new URI(url.replaceFirst("/+$", "")).toASCIIString());
      // Java sees no host in a name with an underscore, which Compose allows.
      URI plain = new URI(parsed.toString().replace('_', 'x'));
      require(
          plain.getHost() != null
              && plain.getRawUserInfo() == null
              && plain.getPort() != 0
              && plain.getPort() <= 65_535,
          problem);
      require(
          parsed.getHost() != null || parsed.getScheme().equals("http"),
          "TLS allows no underscore in a host name: give the store another name");
      return parsed;
    } catch (URISyntaxException withTheUrl) {
      throw new IllegalArgumentException(problem);
    }
  }

  /// The host of a URL, with the port that it names or implies.
  public static HostAndPort server(URI url) {
    return HostAndPort.fromString(url.getRawAuthority())
        .withDefaultPort(url.getScheme().equals("http") ? 80 : 443);
  }

  /// @throws IllegalArgumentException unless it is one line of a bounded length
  public static void checkText(String what, String text) {
    require(
        !text.isEmpty()
            && text.getBytes(UTF_8).length <= MAX_TEXT
            && text.chars().noneMatch(Character::isISOControl),
        what + " must be one line of 1 to " + MAX_TEXT + " bytes");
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
