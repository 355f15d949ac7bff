package org.martlet.common.recon;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Some accounts of one device, in the order of their hashes.
///
/// @param next the hash at which the following page begins; absent after the last
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AccountsPage(List<Account> accounts, @Nullable String next) {
  /// After the device's name.
  public static final String PATH = "/replication/accounts";

  /// @param attributes those that were asked for, by their names in lower case
  public record Account(
      String account, long containers, long objects, long bytes, Map<String, String> attributes) {}
}
