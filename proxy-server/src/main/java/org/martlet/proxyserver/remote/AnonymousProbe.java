package org.martlet.proxyserver.remote;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.remote.BucketSetting;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.Source;
import org.martlet.remote.SourceAcl;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.rights.ContainerAcl;

/// Tries without credentials what the settings of a remote's bucket seem to allow everybody. A
/// result tells by the name of an object whether it could be read, and by the empty name whether
/// the bucket could be listed.
record AnonymousProbe(Source source, String bucket) {
  private static final int MAX_PREFIXES = 10;
  private static final int OBJECTS_PER_PREFIX = 5;

  /// Finds what a resource of a policy has before its first wildcard or variable.
  private static final Pattern PREFIX = Pattern.compile(":s3:::[^/\"]*+/([^*?$\"\\\\]*+)");

  Map<String, Boolean> ofS3(Map<String, String> settings) throws SourceFault {
    Map<String, Boolean> results = new TreeMap<>();
    String policy = settings.getOrDefault(BucketSetting.POLICY.parameter(), "");
    String acl = settings.getOrDefault(BucketSetting.ACL.parameter(), "");
    if (!policy.isEmpty() || acl.contains(SourceAcl.EVERYBODY)) {
      results.put("", source.allowsAnonymous(ObjectRef.current(bucket, ""), new Headers()));
    }
    Stream<String> named = PREFIX.matcher(policy).results().map(found -> found.group(1));
    Stream<String> all = policy.isEmpty() ? named : Stream.concat(Stream.of(""), named);
    for (String prefix : all.distinct().limit(MAX_PREFIXES).toList()) {
      for (ListedVersion object : first(prefix)) {
        byPolicy(object).ifPresent(isAllowed -> results.put(object.name(), isAllowed));
      }
    }
    return results;
  }

  /// Empty if the object tells nothing about the policy: its own ACL opens it, or even the remote's
  /// key cannot read it.
  private Optional<Boolean> byPolicy(ListedVersion object) throws SourceFault {
    try {
      SourceVersion version = source.describe(object.in(bucket));
      boolean isAllowed = source.allowsAnonymous(version.ref(), new Headers());
      boolean isByAcl =
          isAllowed
              && source.acl(version).filter(acl -> !acl.equals(acl.withoutEverybody())).isPresent();
      return isByAcl ? Optional.empty() : Optional.of(isAllowed);
    } catch (SourceFault e) {
      if (e.kind() == SourceFault.Kind.UNAVAILABLE) {
        throw e;
      }
      return Optional.empty();
    }
  }

  Map<String, Boolean> ofSwift(Map<String, String> settings) throws SourceFault {
    Map<String, Boolean> results = new TreeMap<>();
    String read = settings.getOrDefault("x-container-read", "");
    ContainerAcl acl = ContainerAcl.parse(read);
    Optional<Headers> request = acl.sampleReferrer(true).map(page -> Headers.of("Referer", page));
    if (request.isPresent() && acl.allowsListingByReferrer()) {
      results.put("", source.allowsAnonymous(ObjectRef.current(bucket, ""), request.get()));
    }
    if (request.isPresent() && PublicAcl.isOpen(PublicAcl.withoutS3Grants(read))) {
      for (ListedVersion object : first("")) {
        results.put(object.name(), source.allowsAnonymous(object.in(bucket), request.get()));
      }
    }
    return results;
  }

  private List<ListedVersion> first(String prefix) throws SourceFault {
    return source.objects(bucket, prefix, "", "", OBJECTS_PER_PREFIX).objects();
  }
}
