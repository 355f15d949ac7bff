package org.martlet.proxyserver.swift;

import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.ProducedBody;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.AccountInfo;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.usage.OpenParts;

/// Turns the service's answers about accounts and containers into answers for clients.
public final class ListingAnswers {
  /// Headers that this class sets itself, or that mean nothing to clients.
  private static final Set<String> DROPPED = dropped();

  private final StoragePolicies policies;
  private final Function<ObjectPath, OpenParts> openParts;
  private final Executor executor;

  /// @param openParts of an account or a container, which its servers do not count
  /// @param executor runs tasks that block, e.g. each on a virtual thread
  public ListingAnswers(
      StoragePolicies policies, Function<ObjectPath, OpenParts> openParts, Executor executor) {
    this.openParts = openParts;
    this.policies = policies;
    this.executor = executor;
  }

  private static Set<String> dropped() {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    names.addAll(
        Set.of(
            "Content-Length",
            "Content-Type",
            "Date",
            "Server",
            "Connection",
            "Keep-Alive",
            "Trailer",
            "Transfer-Encoding",
            "X-Trans-Id",
            "X-Openstack-Request-Id"));
    return names;
  }

  Response account(RequestContext request, ListingFormat format, Listing listing)
      throws IOException {
    Headers headers = headers(request, Constraints.Target.ACCOUNT, format, listing);
    QuotaHeaders.show(policies, headers);
    OpenParts open = openParts.apply(request.path());
    // A listing of only some containers has no counts.
    if (headers.get("X-Account-Bytes-Used") != null) {
      add(headers, "X-Account-Bytes-Used", open.bytes());
      for (StoragePolicy policy : policies.all()) {
        add(
            headers,
            AccountInfo.USED_BY_POLICY + policy.name() + "-Bytes-Used",
            open.bytesOf(policy));
      }
    }
    ListingRendering rendering =
        switch (format) {
          case TEXT -> ListingRendering.text();
          case JSON -> ListingRendering.accountJson(policies, open);
          case XML, TEXT_XML ->
              ListingRendering.accountXml(request.path().account(), policies, open);
        };
    return respond(request, listing, headers, rendering);
  }

  Response container(RequestContext request, ListingFormat format, Listing listing)
      throws IOException {
    Headers headers = headers(request, Constraints.Target.CONTAINER, format, listing);
    add(headers, "X-Container-Bytes-Used", openParts.apply(request.path()).bytes());
    ContainerInfo info = ContainerInfo.of(listing.facts());
    ContainerEffects.hideAcls(request, info, headers);
    VersionedWritesHeaders.show(info, headers);
    VersioningHeaders.show(info, headers);
    policies
        .find(info.bodyPolicy())
        .map(StoragePolicy::name)
        .ifPresent(name -> headers.set("X-Storage-Policy", name));
    String name = String.valueOf(request.path().container());
    return switch (format) {
      case TEXT -> respond(request, listing, headers, ListingRendering.text());
      case XML, TEXT_XML -> respond(request, listing, headers, ListingRendering.containerXml(name));
      case JSON -> asItCame(request, listing, headers);
    };
  }

  private static void add(Headers headers, String name, long bytes) {
    if (bytes > 0) {
      headers.set(name, ContainerInfo.number(headers, name) + bytes);
    }
  }

  private Headers headers(
      RequestContext request, Constraints.Target target, ListingFormat format, Listing listing) {
    Headers headers = new Headers();
    listing
        .facts()
        .forEach(
            (name, value) -> {
              if (!DROPPED.contains(name)) {
                headers.add(name, value);
              }
            });
    SystemFields.show(target, headers);
    OwnerHeaders.hide(request, headers);
    headers.set("Content-Type", format.contentType());
    if (!request.query().contains("format")) {
      headers.set("Vary", "Accept");
    }
    return headers;
  }

  /// Sends a container's JSON as its servers send it.
  private static Response asItCame(RequestContext request, Listing listing, Headers headers) {
    if (request.method().equals("HEAD")) {
      return head(listing, headers);
    }
    return new Response(200, headers, listing.rows());
  }

  private Response respond(
      RequestContext request, Listing listing, Headers headers, ListingRendering rendering)
      throws IOException {
    if (request.method().equals("HEAD")) {
      return head(listing, headers);
    }
    Body body =
        ProducedBody.of(
            new ListingSource(new BlockingBody(listing.rows()).stream(), rendering), executor);
    return new Response(body.length() == 0 ? 204 : 200, headers, body);
  }

  private static Response head(Listing listing, Headers headers) {
    listing.rows().close();
    return Response.empty(204, headers.set("Content-Length", 0));
  }
}
