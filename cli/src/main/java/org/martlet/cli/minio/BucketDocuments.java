package org.martlet.cli.minio;

import static org.martlet.remote.SourceAcl.EVERYBODY;

import com.google.common.collect.Maps;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.settings.AccessSettings;
import org.martlet.remote.BucketSetting;
import org.martlet.remote.RemoteKind;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.PolicyReader;
import org.martlet.storageservice.policy.PolicyRequest;
import tools.jackson.databind.JsonNode;

/// The settings of a bucket as a store's S3 API shows them. Those that MinIO's archives have, too,
/// become a [BucketExport].
///
/// - Threads: one.
public final class BucketDocuments {
  private final String name;
  private final RemoteKind kind;
  private final Consumer<String> notes;
  private final Map<BucketSetting, Element> documents = new EnumMap<>(BucketSetting.class);
  private final Set<BucketSetting> unknown = EnumSet.noneOf(BucketSetting.class);
  private final Optional<String> policy;

  /// Who may use the bucket; each is empty if it is not set.
  ///
  /// @param block the document of the public access block
  /// @param readers the container's ACL
  public record Grants(String block, String readers, String policy) {}

  /// @param texts by subresource, like the reasons in `refused`
  /// @param notes gets what is narrowed or left out
  public BucketDocuments(
      String name,
      RemoteKind kind,
      Map<String, String> texts,
      Map<String, String> refused,
      Consumer<String> notes) {
    this.name = name;
    this.kind = kind;
    this.notes = notes;
    this.policy = Optional.ofNullable(texts.get(BucketSetting.POLICY.parameter()));
    if (!refused.isEmpty()) {
      notes.accept(
          "these settings are left out, because the remote's key may not read them: "
              + String.join(", ", refused.keySet()));
    }
    for (BucketSetting setting : BucketSetting.values()) {
      String text = texts.get(setting.parameter());
      if (refused.containsKey(setting.parameter())) {
        unknown.add(setting);
      } else if (text != null && setting != BucketSetting.POLICY) {
        read(setting, text);
      }
    }
  }

  private void read(BucketSetting setting, String text) {
    try {
      if (text.length() > BucketExport.MAX_CHARACTERS) {
        throw new IllegalArgumentException("it is larger than any setting can be");
      }
      // Ceph 16 has a name of its own for this one.
      Element document =
          Element.parse(
              text.replace("BlockPublicAccessBlockConfiguration", "PublicAccessBlockConfiguration"),
              root(setting));
      if (document.below().anyMatch(part -> !part.text().isBlank() && !part.is("IsTruncated"))) {
        documents.put(setting, document);
      }
    } catch (IllegalArgumentException e) {
      unknown.add(setting);
      notes.accept(setting.parameter() + " is left out: " + e.getMessage());
    }
  }

  private static String root(BucketSetting setting) {
    return switch (setting) {
      case ACL -> "AccessControlPolicy";
      case CORS -> "CORSConfiguration";
      case ENCRYPTION -> "ServerSideEncryptionConfiguration";
      case INVENTORY -> "ListInventoryConfigurationsResult";
      case LIFECYCLE -> "LifecycleConfiguration";
      case LOGGING -> "BucketLoggingStatus";
      case NOTIFICATION -> "NotificationConfiguration";
      case OBJECT_LOCK -> "ObjectLockConfiguration";
      case OWNERSHIP_CONTROLS -> "OwnershipControls";
      case PUBLIC_ACCESS_BLOCK -> "PublicAccessBlockConfiguration";
      case REPLICATION -> "ReplicationConfiguration";
      case TAGGING -> "Tagging";
      case VERSIONING -> "VersioningConfiguration";
      case WEBSITE -> "WebsiteConfiguration";
      case POLICY -> throw new IllegalStateException("a policy is no XML");
    };
  }

  /// Whether versioning and Object Lock are known, without which history would be lost.
  public boolean tellsHistory() {
    return !unknown.contains(BucketSetting.VERSIONING)
        && !(unknown.contains(BucketSetting.OBJECT_LOCK)
            && text(BucketSetting.VERSIONING, "Status").equals("Enabled"));
  }

  private Optional<Element> document(BucketSetting setting) {
    return Optional.ofNullable(documents.get(setting));
  }

  private String text(BucketSetting setting, String element) {
    return document(setting).map(found -> found.find(element).strip()).orElse("");
  }

  /// Also gives notes about the settings that never come along.
  ///
  /// @param ofMinio its archive of buckets, which alone has quotas
  public BucketExport export(Optional<Archive> ofMinio) {
    SortedMap<String, String> files = new TreeMap<>();
    documents.forEach(
        (setting, document) -> {
          String text = document.document();
          switch (setting) {
            case VERSIONING -> files.put(BucketExport.VERSIONING, text);
            case OBJECT_LOCK -> files.put(BucketExport.LOCK, text);
            case ENCRYPTION -> files.put(BucketExport.ENCRYPTION, text);
            case TAGGING -> files.put(BucketExport.TAGS, text);
            case LIFECYCLE -> files.put(BucketExport.LIFECYCLE, text);
            case CORS -> files.put(BucketExport.CORS, text);
            case NOTIFICATION -> {
              if (kind == RemoteKind.MINIO || kind == RemoteKind.MARTLET) {
                files.put(BucketExport.EVENTS, text);
              } else {
                notes.accept(
                    "notifications are left out: set them again, for an [[event_receiver]]");
              }
            }
            case REPLICATION, LOGGING, INVENTORY ->
                notes.accept(setting.parameter() + " is left out");
            case ACL, POLICY, PUBLIC_ACCESS_BLOCK, OWNERSHIP_CONTROLS, WEBSITE -> {}
          }
        });
    if (text(BucketSetting.VERSIONING, "MfaDelete").equals("Enabled")) {
      notes.accept("versioning: MFA delete is left out");
    }
    ofMinio
        .map(archive -> archive.files(name).get(BucketExport.QUOTA))
        .ifPresent(quota -> files.put(BucketExport.QUOTA, quota));
    return new BucketExport(archive(files), name, notes);
  }

  private Archive archive(Map<String, String> files) {
    return new Archive("the remote", new TreeMap<>(Map.of(name, new TreeMap<>(files))));
  }

  public Optional<String> website() {
    return document(BucketSetting.WEBSITE)
        .flatMap(
            given -> {
              Element pages =
                  given.without(part -> !part.is("IndexDocument") && !part.is("ErrorDocument"));
              if (!pages.equals(given)) {
                notes.accept("website: its redirects are left out");
              }
              if (!pages.find("Suffix").matches("[^/\\p{Cntrl}]+")) {
                notes.accept("website is left out: it has no plain index document");
                return Optional.empty();
              }
              return Optional.of(pages.document());
            });
  }

  /// The other kinds of ownership are what a bucket has here without the setting.
  public Optional<String> ownership() {
    return document(BucketSetting.OWNERSHIP_CONTROLS)
        .filter(given -> given.find("ObjectOwnership").equals(ContainerInfo.NO_ACLS))
        .map(Element::document);
  }

  /// If a restriction is unknown or lost, all public access is blocked, since objects bring their
  /// ACLs.
  ///
  /// @param anonymous whether a request without a key could read these objects at the source; the
  ///     empty name stands for the listing
  public Grants grants(Map<String, Boolean> anonymous) {
    JsonNode given =
        archive(Map.of(BucketExport.POLICY, policy.orElse("{}"))).json(name, BucketExport.POLICY);
    Consumer<String> ofPolicy = note -> notes.accept("policy: " + note);
    if (kind == RemoteKind.MINIO) {
      return new Grants(
          "",
          "",
          Policies.bucket(name, given, ofPolicy)
              .filter(text -> isInForce(text, anonymous))
              .orElse(""));
    }
    ForeignPolicy foreign = new ForeignPolicy(name, given, ofPolicy);
    boolean isInDoubt =
        foreign.losesDenial()
            || unknown.contains(BucketSetting.POLICY)
            || unknown.contains(BucketSetting.PUBLIC_ACCESS_BLOCK);
    if (isInDoubt) {
      notes.accept(
          "all public access is blocked here, because a restriction of the source may be missing");
    }
    // The cluster's address may be one that the policy lets in, whatever the ACLs are worth.
    boolean doubtsAcls = kind == RemoteKind.S3 && foreign.allowsByAddress();
    if (doubtsAcls) {
      notes.accept("public ACLs are blocked here, because the policy keeps them from being tried");
    }
    List<String> blocked =
        AccessSettings.BLOCKED.stream()
            .filter(
                flag ->
                    isInDoubt
                        || (doubtsAcls && flag.endsWith("Acls"))
                        || text(BucketSetting.PUBLIC_ACCESS_BLOCK, flag).equalsIgnoreCase("true"))
            .toList();
    boolean blocksPolicy =
        blocked.contains("BlockPublicPolicy") || blocked.contains("RestrictPublicBuckets");
    boolean isListed =
        keepsPublicRead(
            blocked.isEmpty() && ownership().isEmpty() && anonymous.getOrDefault("", false));
    String kept = blocksPolicy ? foreign.closed() : foreign.open();
    return new Grants(
        blocked.isEmpty()
            ? ""
            : Element.of(
                    root(BucketSetting.PUBLIC_ACCESS_BLOCK),
                    blocked.stream().map(flag -> Element.leaf(flag, "true")).toList())
                .document(),
        isListed ? PublicAcl.S3_GRANT + PublicAcl.EVERYBODY : "",
        kept.isEmpty() || isInForce(kept, anonymous) ? kept : foreign.onlyDenials());
  }

  /// Whether the source has served the requests without a key that a policy allows. If it allows
  /// none of them, only a store without a block on the account is taken at its word.
  private boolean isInForce(String text, Map<String, Boolean> anonymous) {
    BucketPolicy read = PolicyReader.read(text, ObjectPath.container("-", name));
    Map<String, Boolean> tried = Maps.filterKeys(anonymous, object -> allowsStranger(read, object));
    // The ACL may be what has allowed the listing.
    boolean isShown =
        tried.keySet().stream().anyMatch(object -> !object.isEmpty() || !mayListByAcl());
    boolean hidesNothing = kind == RemoteKind.MINIO || kind == RemoteKind.MARTLET;
    if (!tried.containsValue(false) && (isShown || hidesNothing || !read.isPublic())) {
      return true;
    }
    notes.accept(
        "policy: what it allows everybody is left out, because requests without a key do not show that it is in force at the source: set it yourself if the bucket should be public");
    return false;
  }

  private boolean allowsStranger(BucketPolicy read, String object) {
    Action action = object.isEmpty() ? Action.LIST_BUCKET : Action.GET_OBJECT;
    ObjectPath path =
        object.isEmpty() ? ObjectPath.container("-", name) : ObjectPath.object("-", name, object);
    PolicyRequest.Facts facts = key -> key.equals("aws:securetransport") ? "true" : null;
    return read.judge(new PolicyRequest(action, path, Optional.empty(), false, facts))
        .filter(ruling -> !ruling.denies())
        .isPresent();
  }

  private boolean mayListByAcl() {
    return unknown.contains(BucketSetting.ACL)
        || document(BucketSetting.ACL)
            .filter(acl -> acl.document().contains(EVERYBODY))
            .isPresent();
  }

  /// Gives a note for every other grant of the ACL.
  private boolean keepsPublicRead(boolean isAllowed) {
    Element acl = document(BucketSetting.ACL).orElse(Element.leaf("", ""));
    String owner = acl.all("Owner").stream().map(one -> one.find("ID")).findFirst().orElse("");
    boolean isReadable = false;
    for (Element grant : acl.below().filter(part -> part.is("Grant")).toList()) {
      String grantee = grant.find("URI") + grant.find("ID") + grant.find("EmailAddress");
      if (isAllowed && grantee.equals(EVERYBODY) && grant.find("Permission").equals("READ")) {
        isReadable = true;
      } else if (!grantee.equals(owner)) {
        notes.accept("acl: %s for %s is left out".formatted(grant.find("Permission"), grantee));
      }
    }
    return isReadable;
  }
}
