package org.martlet.proxyserver.swift;

import static org.martlet.common.http.Markup.XML;

import java.util.Optional;
import org.martlet.common.json.Json;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.storageservice.usage.OpenParts;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Writes the rows of a server's listing in one of the formats for clients.
abstract sealed class ListingRendering {
  /// Writes the text before the first row.
  abstract void start(StringBuilder out);

  /// @param first whether this is the first row
  abstract void row(ObjectNode row, boolean first, StringBuilder out);

  /// Writes the text after the last row.
  abstract void end(StringBuilder out);

  static ListingRendering text() {
    return new Text();
  }

  /// @param account the account's name
  static ListingRendering accountXml(String account, StoragePolicies policies, OpenParts open) {
    return new AccountXml(account, policies, open);
  }

  static ListingRendering containerXml(String container) {
    return new ContainerXml(container);
  }

  static ListingRendering accountJson(StoragePolicies policies, OpenParts open) {
    return new AccountJson(policies, open);
  }

  private static Optional<String> subdir(JsonNode row) {
    JsonNode subdir = row.path("subdir");
    return subdir.isString() ? Optional.of(subdir.stringValue()) : Optional.empty();
  }

  private static Optional<String> policyName(JsonNode row, StoragePolicies policies) {
    JsonNode index = row.path("storage_policy_index");
    return index.isIntegralNumber()
        ? policies.find(index.asInt(-1)).map(StoragePolicy::name)
        : Optional.empty();
  }

  /// Adds the parts of a container's open uploads to its row.
  private static void addParts(ObjectNode row, OpenParts open) {
    long parts = open.bytesIn(row.path("name").asString(""));
    if (parts > 0) {
      row.put("bytes", row.path("bytes").asLong(0) + parts);
    }
  }

  /// One name for each line.
  private static final class Text extends ListingRendering {
    @Override
    void start(StringBuilder out) {}

    @Override
    void row(ObjectNode row, boolean first, StringBuilder out) {
      out.append(subdir(row).orElseGet(() -> row.path("name").asString(""))).append('\n');
    }

    @Override
    void end(StringBuilder out) {}
  }

  /// The servers' rows, with the storage policy's name in place of its index, and with the fields
  /// that Swift's rows have.
  private static final class AccountJson extends ListingRendering {
    private final StoragePolicies policies;
    private final OpenParts open;

    AccountJson(StoragePolicies policies, OpenParts open) {
      this.policies = policies;
      this.open = open;
    }

    @Override
    void start(StringBuilder out) {
      out.append('[');
    }

    @Override
    void row(ObjectNode row, boolean first, StringBuilder out) {
      Optional<String> policy = policyName(row, policies);
      addParts(row, open);
      row.remove("storage_policy_index");
      row.remove("created");
      policy.ifPresent(name -> row.put("storage_policy", name));
      out.append(first ? "" : ", ").append(Json.text(row));
    }

    @Override
    void end(StringBuilder out) {
      out.append(']');
    }
  }

  /// The common part of both kinds of XML.
  private abstract static sealed class Xml extends ListingRendering {
    private final String root;
    private final String name;

    Xml(String root, String name) {
      this.root = root;
      this.name = name;
    }

    @Override
    void start(StringBuilder out) {
      out.append("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<").append(root).append(" name=\"");
      XML.escape(out, name);
      out.append("\">");
    }

    @Override
    void end(StringBuilder out) {
      out.append("</").append(root).append('>');
    }

    static void element(StringBuilder out, String name, JsonNode value) {
      if (value.isMissingNode()) {
        return;
      }
      XML.element(out, name, value.asString(""));
    }
  }

  private static final class AccountXml extends Xml {
    private final StoragePolicies policies;
    private final OpenParts open;

    AccountXml(String account, StoragePolicies policies, OpenParts open) {
      super("account", account);
      this.policies = policies;
      this.open = open;
    }

    @Override
    void row(ObjectNode row, boolean first, StringBuilder out) {
      Optional<String> subdir = subdir(row);
      if (subdir.isPresent()) {
        out.append("<subdir name=\"");
        XML.escape(out, subdir.get());
        out.append("\" />");
        return;
      }
      addParts(row, open);
      out.append("<container>");
      for (String field : new String[] {"name", "count", "bytes", "last_modified"}) {
        element(out, field, row.path(field));
      }
      policyName(row, policies).ifPresent(name -> XML.element(out, "storage_policy", name));
      out.append("</container>");
    }
  }

  private static final class ContainerXml extends Xml {
    ContainerXml(String container) {
      super("container", container);
    }

    @Override
    void row(ObjectNode row, boolean first, StringBuilder out) {
      Optional<String> subdir = subdir(row);
      if (subdir.isPresent()) {
        out.append("<subdir name=\"");
        XML.escape(out, subdir.get());
        out.append("\">");
        XML.element(out, "name", subdir.get());
        out.append("</subdir>");
        return;
      }
      out.append("<object>");
      for (String field : new String[] {"name", "hash", "bytes", "content_type", "last_modified"}) {
        element(out, field, row.path(field));
      }
      out.append("</object>");
    }
  }
}
