package org.martlet.proxyserver.swift;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.BucketChoice;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.RequestFlags;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.container.OpenBuckets;
import org.martlet.storageservice.policy.Action;

/// Answers requests to accounts.
public final class AccountController implements Controller {
  private static final Set<String> ALWAYS = Set.of("GET", "HEAD", "POST");
  private static final Set<String> MANAGED = Set.of("GET", "HEAD", "POST", "PUT", "DELETE");

  private final Accounts accounts;
  private final ListingAnswers listings;
  private final StoragePolicies policies;
  private final Constraints constraints;
  private final boolean managed;

  /// @param managed whether clients may PUT and DELETE accounts
  public AccountController(
      Accounts accounts,
      ListingAnswers listings,
      StoragePolicies policies,
      Constraints constraints,
      boolean managed) {
    this.accounts = accounts;
    this.listings = listings;
    this.policies = policies;
    this.constraints = constraints;
    this.managed = managed;
  }

  @Override
  public Set<String> methods() {
    return managed ? MANAGED : ALWAYS;
  }

  @Override
  public void authorize(RequestContext request) {
    Action action =
        switch (request.method()) {
          case "PUT", "DELETE" -> Action.MANAGE_ACCOUNT;
          case "POST" -> Action.CHANGE_ACCOUNT;
          default -> Action.LIST_ALL_MY_BUCKETS;
        };
    if (choice(request).isEmpty()) {
      request.authorize(action, request.path().account());
    }
  }

  private static Optional<OpenBuckets.Choice> choice(RequestContext request) {
    return request.method().equals("GET")
        ? BucketChoice.of(request, new SwiftCaller(request), request.path().account())
        : Optional.empty();
  }

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    constraints.checkNames(request.path());
    return switch (request.method()) {
      case "PUT" -> put(request);
      case "POST" -> post(request);
      case "DELETE" -> delete(request);
      default -> read(request);
    };
  }

  private Response read(RequestContext request) throws IOException, InterruptedException {
    ListingFormat format = ListingFormat.of(request);
    String account = request.path().account();
    Optional<OpenBuckets.Choice> some = choice(request);
    if (some.isPresent()) {
      ListingPart part = ListingQuery.part(request.query(), constraints.accountListingLimit());
      return listings.account(
          request, format, accounts.read(new SwiftCaller(request), account, part, some.get()));
    }
    // The sender's policies may have changed since the first check.
    request.authorize(Action.LIST_ALL_MY_BUCKETS, account);
    Listing listing =
        accounts.read(
            new SwiftCaller(request),
            account,
            ListingQuery.part(request, constraints.accountListingLimit()),
            RequestFlags.isTrue(request.headers(), "X-Newest"));
    return listings.account(request, format, listing);
  }

  private Response put(RequestContext request) throws InterruptedException {
    try {
      boolean isNew =
          accounts.put(new SwiftCaller(request), request.path().account(), attributes(request));
      return Response.empty(isNew ? 201 : 202);
    } catch (Failure failure) {
      throw failure.kind() == Failure.Kind.GONE
          ? new ApiException(403, "Recently deleted")
          : failure;
    }
  }

  private Response post(RequestContext request) throws InterruptedException {
    accounts.update(new SwiftCaller(request), request.path().account(), attributes(request));
    return Response.empty(204);
  }

  private Headers attributes(RequestContext request) {
    constraints.checkMetadata(Constraints.Target.ACCOUNT, request.headers());
    Headers attributes = MetadataTransfer.of(Constraints.Target.ACCOUNT, request.headers());
    QuotaHeaders.take(request, policies, attributes);
    return attributes;
  }

  /// Refuses a DELETE with a query: it was meant for something smaller than the whole account.
  private Response delete(RequestContext request) throws InterruptedException {
    if (!request.query().isEmpty()) {
      throw new ApiException(400);
    }
    accounts.delete(new SwiftCaller(request), request.path().account());
    return Response.empty(204);
  }
}
