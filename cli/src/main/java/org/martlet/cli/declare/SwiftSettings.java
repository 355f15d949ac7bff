package org.martlet.cli.declare;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Preconditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.martlet.cli.declare.Setting.InHeader;
import org.martlet.storageservice.container.Quotas;
import org.martlet.storageservice.rights.AccountAcl;
import org.martlet.storageservice.rights.ContainerAcl;
import tools.jackson.databind.JsonNode;

/// Chooses the settings among the headers of Swift's account or container. Names are in lower case,
/// and values have one char for each byte.
///
/// @param info the limits of the cluster
/// @param notes gets what is left out
record SwiftSettings(JsonNode info, Consumer<String> notes) {
  static final String READ = "x-container-read";
  static final String VERSIONS = "x-versions-enabled";
  static final List<String> LOCATIONS = List.of("x-versions-location", "x-history-location");

  private static final String WRITE = "x-container-write";
  private static final String ACCOUNT_ACL = "x-account-access-control";
  private static final String EVERY_USER = ".authenticated";
  private static final String METADATA = "x-(account|container)-meta-";
  private static final String TEMP_URL = "-meta-temp-url-key";
  private static final List<String> GRANTS =
      List.of(
          READ,
          WRITE,
          ACCOUNT_ACL,
          "x-account" + TEMP_URL,
          "x-account" + TEMP_URL + "-2",
          "x-container" + TEMP_URL,
          "x-container" + TEMP_URL + "-2");

  static InHeader header(String name, String value) {
    return new InHeader(name, Plan.NO_LINE, name, value, List::of);
  }

  static List<InHeader> unsetGrants() {
    return GRANTS.stream().map(name -> header(name, "")).toList();
  }

  static boolean grants(InHeader setting) {
    return GRANTS.contains(setting.name());
  }

  /// Without secrets.
  static String shown(InHeader setting) {
    return setting.name()
        + ": "
        + (setting.name().contains(TEMP_URL)
            ? "(secret)"
            : new String(setting.value().getBytes(ISO_8859_1), UTF_8));
  }

  /// Whom an ACL names, in words; empty for other settings.
  static Optional<String> audience(InHeader setting) {
    List<String> who = new ArrayList<>();
    List<String> names = List.of();
    if (setting.name().equals(ACCOUNT_ACL)) {
      names = AccountAcl.parse(setting.value()).names();
    } else if (List.of(READ, WRITE).contains(setting.name())) {
      ContainerAcl acl = ContainerAcl.parse(setting.value());
      acl.sampleReferrer(true).ifPresent(any -> who.add("everybody"));
      names = acl.names().sorted().toList();
    }
    if (!names.isEmpty()) {
      who.add("whoever is called " + String.join(" or ", names) + " here");
    }
    return who.stream().reduce((first, second) -> first + ", and to " + second);
  }

  List<InHeader> of(Map<String, String> headers) {
    List<InHeader> settings = new ArrayList<>();
    new TreeMap<>(headers)
        .forEach(
            (name, value) -> {
              try {
                String here = value.isEmpty() ? "" : translated(name, value);
                if (!here.isEmpty()) {
                  settings.add(header(name, here));
                }
              } catch (IllegalArgumentException e) {
                notes.accept(name + " is left out: " + e.getMessage());
              }
            });
    return settings;
  }

  /// Empty for what is no setting, such as a count.
  private String translated(String name, String value) {
    if (name.matches("(x-account-|" + METADATA + ")quota-(bytes|count)")) {
      Preconditions.checkArgument(Quotas.isValid(value), "it is no number");
      return value;
    }
    if (name.matches(METADATA + ".+")) {
      Preconditions.checkArgument(
          name.matches("[\\w!#$%&'*+.^`|~-]+"), "its name is not plain ASCII");
      mustFit(name.replaceFirst(METADATA, ""), "max_meta_name_length");
      return mustFit(value, "max_meta_value_length");
    }
    Preconditions.checkArgument(
        !name.startsWith("x-account-quota-"),
        "set the quotas of storage policies with 'martlet quota'");
    Preconditions.checkArgument(
        !name.equals("x-container-sync-to"), "container sync does not come along");
    return switch (name) {
      case READ, WRITE -> {
        String acl = ContainerAcl.clean(ascii(value), name.equals(WRITE));
        Preconditions.checkArgument(
            !ContainerAcl.parse(acl).allowsUsers(), "%s means every user here", EVERY_USER);
        yield mustFit(acl, "max_header_size");
      }
      case ACCOUNT_ACL -> mustFit(AccountAcl.clean(value), "max_header_size");
      case VERSIONS -> value.equalsIgnoreCase("true") ? "True" : "False";
      default -> LOCATIONS.contains(name) ? ascii(value) : "";
    };
  }

  private String mustFit(String text, String limit) {
    Preconditions.checkArgument(
        text.length() <= info.path("swift").path(limit).asInt(Integer.MAX_VALUE),
        "it is longer than %s allows here",
        limit);
    return text;
  }

  /// For a value that is percent-decoded when it is used.
  private static String ascii(String value) {
    return value
        .chars()
        .mapToObj(c -> c < 0x7f ? Character.toString(c) : "%%%02X".formatted(c))
        .collect(Collectors.joining());
  }
}
