package org.martlet.proxyserver.swift;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Quotas;

/// The headers by which clients set and see quotas.
///
/// - Source: Swift's documentation of its container_quotas and account_quotas.
final class QuotaHeaders {
  private QuotaHeaders() {}

  /// @throws ApiException 400 if a container's quota is not a number
  static void check(Headers client) {
    for (Quotas.Kind kind : Quotas.Kind.values()) {
      String value = client.getOr(kind.containerField(), "");
      if (!value.isEmpty() && !Quotas.isValid(value)) {
        throw ApiException.badRequest(
            "Invalid " + (kind == Quotas.Kind.BYTES ? "bytes" : "count") + " quota.");
      }
    }
  }

  /// Adds to an account's attributes the quotas that a request sets or removes.
  ///
  /// @throws ApiException 403 if the sender does not manage accounts, 400 if a quota is not a
  ///     number
  static void take(RequestContext request, StoragePolicies policies, Headers attributes) {
    Headers client = request.headers();
    Map<String, String> quotas = new LinkedHashMap<>();
    fields(policies)
        .forEach((name, stored) -> given(client, name, value -> quotas.put(stored, value)));
    given(client, Quotas.OLD_ACCOUNT_BYTES, value -> quotas.put(Quotas.OLD_ACCOUNT_BYTES, value));
    if (!quotas.isEmpty() && !request.managesAccount(request.path().account())) {
      throw new ApiException(403);
    }
    quotas.forEach(
        (stored, value) -> {
          if (!value.isEmpty() && !Quotas.isValid(value)) {
            throw new ApiException(400);
          }
          attributes.set(stored, value);
        });
  }

  /// Shows an account's quotas under the names by which they are set.
  static void show(StoragePolicies policies, Headers answer) {
    fields(policies)
        .forEach(
            (shown, stored) -> {
              String value = answer.get(stored);
              if (value != null) {
                answer.remove(stored).set(shown, value);
              }
            });
  }

  /// The header for each quota, with the attribute that stores it.
  private static Map<String, String> fields(StoragePolicies policies) {
    Map<String, String> fields = new LinkedHashMap<>();
    List<@Nullable StoragePolicy> all = new ArrayList<>(policies.all());
    all.add(null);
    for (Quotas.Kind kind : Quotas.Kind.values()) {
      for (StoragePolicy policy : all) {
        String ofPolicy = policy == null ? "" : "-Policy-" + policy.name();
        fields.put("X-Account-Quota-" + kind.word() + ofPolicy, Quotas.accountField(kind, policy));
      }
    }
    return fields;
  }

  /// Passes on the value that a request sets; an empty one removes the quota.
  private static void given(Headers client, String name, Consumer<String> value) {
    if (client.contains(name)) {
      value.accept(client.getOr(name, ""));
    } else if (client.contains("X-Remove-" + name.substring("X-".length()))) {
      value.accept("");
    }
  }
}
