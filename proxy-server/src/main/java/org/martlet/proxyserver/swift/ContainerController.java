package org.martlet.proxyserver.swift;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.protocol.Versioning;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.RequestFlags;
import org.martlet.storageservice.Archive;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.copy.ForeignIds;
import org.martlet.storageservice.object.ContainerVersioning;

/// Answers requests to containers.
public final class ContainerController implements Controller {
  private static final Set<String> METHODS = Set.of("GET", "HEAD", "PUT", "POST", "DELETE");
  private static final Set<String> READING = Set.of("GET", "HEAD");

  private final Containers containers;
  private final ListingAnswers listings;
  private final StoragePolicies policies;
  private final Constraints constraints;
  private final AclCleaner aclCleaner;
  private final boolean allowsArchives;
  private final ForeignIds ids;

  /// @param allowsArchives whether containers may keep earlier versions in another container
  public ContainerController(
      Containers containers,
      ListingAnswers listings,
      StoragePolicies policies,
      Constraints constraints,
      AclCleaner aclCleaner,
      boolean allowsArchives,
      ForeignIds ids) {
    this.containers = containers;
    this.listings = listings;
    this.policies = policies;
    this.constraints = constraints;
    this.aclCleaner = aclCleaner;
    this.allowsArchives = allowsArchives;
    this.ids = ids;
  }

  /// Converts an ACL to its stored form.
  @FunctionalInterface
  public interface AclCleaner {
    /// @throws IllegalArgumentException with a text for the client if the ACL is invalid
    String clean(String acl, boolean forWriting);
  }

  @Override
  public Set<String> methods() {
    return METHODS;
  }

  @Override
  public void authorize(RequestContext request) {
    if (!READING.contains(request.method())) {
      if (!request.method().equals("DELETE")) {
        cleanAcl(request.headers(), "X-Container-Read", false);
        cleanAcl(request.headers(), "X-Container-Write", true);
      }
      ContainerEffects.authorize(request, known(request));
    }
  }

  /// A PUT that changes nothing of an existing container needs none of its rules. So containers can
  /// be created while too many servers are away to tell whether they exist.
  private ContainerInfo known(RequestContext request) {
    try {
      return containers.known(request.path());
    } catch (Failure unknown) {
      if (request.method().equals("PUT") && ContainerEffects.of(request.headers()).isEmpty()) {
        return ContainerInfo.missing();
      }
      throw unknown;
    }
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    return switch (request.method()) {
      case "PUT" -> put(request);
      case "POST" -> post(request);
      case "DELETE" -> delete(request);
      default -> read(request);
    };
  }

  private Response read(RequestContext request) throws IOException, InterruptedException {
    if (request.method().equals("GET") && request.query().contains("versions")) {
      return versions(request);
    }
    ListingFormat format = ListingFormat.of(request);
    SwiftCaller caller = new SwiftCaller(request);
    Optional<ListingPart> part = ListingQuery.part(request, constraints.containerListingLimit());
    boolean newest = RequestFlags.isTrue(request.headers(), "X-Newest");
    Listing listing =
        part.isPresent() && request.query().contains("details")
            ? containers.detailed(caller, request.path(), part.get(), newest)
            : containers.read(caller, request.path(), part, newest);
    Response answer = listings.container(request, format, listing);
    if (request.query().contains("details")) {
      DetailHeaders.showDenied(request, ContainerInfo.of(listing.facts()), answer.headers());
    }
    if (DetailHeaders.areWanted(request)) {
      DetailHeaders.show(request, ContainerInfo.of(listing.facts()), answer.headers());
    }
    return answer;
  }

  /// Lists all versions, which exist only as JSON.
  private Response versions(RequestContext request) throws IOException, InterruptedException {
    ListingFormat format = ListingFormat.of(request, List.of(ListingFormat.JSON));
    String after = request.query().get("version_marker").orElse("");
    ListingPart part = ListingQuery.part(request.query(), constraints.containerListingLimit());
    if (part.path().isPresent()) {
      throw ApiException.badRequest("Versions are not listed by path. Use prefix and delimiter.");
    }
    if (!after.isEmpty() && part.marker().isEmpty()) {
      throw ApiException.badRequest("version_marker param requires marker");
    }
    after = ids.resolveMarker(request.path(), part.marker(), after);
    if (!after.isEmpty() && !VersionController.isVersion(after)) {
      throw ApiException.badRequest("invalid version_marker param");
    }
    Listing listing = containers.versions(new SwiftCaller(request), request.path(), part, after);
    Response answer = listings.container(request, format, listing);
    answer.headers().remove("Vary");
    return answer;
  }

  private Response put(RequestContext request) throws InterruptedException {
    Headers attributes = attributes(request);
    Optional<StoragePolicy> policy = policy(request);
    VersioningHeaders.change(request, containers, attributes);
    SwiftCaller caller = new SwiftCaller(request);

    boolean isNew = containers.put(caller, request.path(), attributes, policy);
    return Response.empty(isNew ? 201 : 202);
  }

  private Response post(RequestContext request) throws InterruptedException {
    Headers attributes = attributes(request);
    VersioningHeaders.change(request, containers, attributes);
    SwiftCaller caller = new SwiftCaller(request);

    containers.update(caller, request.path(), attributes);
    return Response.empty(204);
  }

  private Response delete(RequestContext request) throws InterruptedException {
    SwiftCaller caller = new SwiftCaller(request);

    try {
      containers.delete(caller, request.path());
    } catch (Failure failure) {
      boolean hasVersions =
          failure.kind() == Failure.Kind.CONFLICT
              && failure.text() == null
              && ContainerVersioning.of(containers.info(request.path())) != Versioning.NEVER;
      throw hasVersions
          ? new ApiException(409, "Delete all versions before deleting container.")
          : failure;
    }
    return Response.empty(204);
  }

  /// The changes that the request makes, checked, as stored attributes.
  private Headers attributes(RequestContext request) {
    Headers headers = request.headers();

    QuotaHeaders.check(headers);
    constraints.checkMetadata(Constraints.Target.CONTAINER, headers);

    Headers attributes = MetadataTransfer.of(Constraints.Target.CONTAINER, headers);
    VersionedWritesHeaders.change(headers, attributes, allowsArchives);
    Archive.of(ContainerInfo.of(attributes))
        .ifPresent(
            archive ->
                archive.mustBeAllowed(new SwiftCaller(request), request.path(), containers::known));
    return attributes;
  }

  private void cleanAcl(Headers headers, String name, boolean forWriting) {
    String acl = headers.get(name);
    if (acl == null) {
      return;
    }
    try {
      headers.set(name, aclCleaner.clean(acl, forWriting));
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(String.valueOf(e.getMessage()));
    }
  }

  /// The policy that the request names.
  private Optional<StoragePolicy> policy(RequestContext request) {
    String name = request.headers().getOr("X-Storage-Policy", "");
    if (name.isEmpty()) {
      return Optional.empty();
    }
    StoragePolicy policy =
        policies
            .find(name)
            .orElseThrow(() -> ApiException.badRequest("Invalid X-Storage-Policy '" + name + "'"));
    if (policy.deprecated()) {
      throw ApiException.badRequest("Storage Policy '" + policy.name() + "' is deprecated");
    }
    ContainerInfo present = known(request);
    if (present.bodyPolicy() == present.policy()) {
      return Optional.of(policy);
    }
    // After a change in place, its servers still compare with the policy of the records.
    if (policy.index() != present.bodyPolicy()) {
      throw new Failure(Failure.Plain.CONFLICT);
    }
    return policies.find(present.policy());
  }
}
