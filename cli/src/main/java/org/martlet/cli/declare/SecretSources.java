package org.martlet.cli.declare;

import java.util.Map;
import java.util.Optional;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.Secret;

/// Reads a value that stands in the file as `KEY`, in the file that `KEY_file` names, or in the
/// variable that `KEY_env` names.
record SecretSources(Map<String, String> environment) {
  /// Empty if the table has none, or after a problem.
  Optional<Secret> optional(ConfigTable table, String key) {
    Optional<Secret> given = table.optionalSecret(key);
    String variableKey = key + "_env";
    Optional<String> variable = table.optionalText(variableKey);
    if (variable.isEmpty()) {
      if (given.filter(secret -> secret.reveal().isEmpty()).isPresent() && table.has(key)) {
        table.problem(key, "is empty");
      }
      return given.filter(secret -> !secret.reveal().isEmpty());
    }
    String value = environment.getOrDefault(variable.get(), "").stripTrailing();
    if (given.isPresent()) {
      table.problem(variableKey, "is set, and so is " + key + " or its file: delete one of them");
    } else if (value.isEmpty()) {
      // The text may be the secret itself, by mistake.
      boolean isName = variable.get().matches("[A-Z_][A-Z0-9_]*");
      table.problem(
          variableKey, "names a variable that is not set" + (isName ? ": " + variable.get() : ""));
    }
    return Optional.of(value).filter(text -> !text.isEmpty()).map(Secret::new);
  }

  /// Empty after a problem.
  Optional<Secret> required(ConfigTable table, String key) {
    if (!table.has(key) && !table.has(key + "_file") && !table.has(key + "_env")) {
      table.problem(key, "is missing: set it, or " + key + "_file, or " + key + "_env");
    }
    return optional(table, key);
  }

  /// The one of the three keys that the table has.
  static String keyIn(ConfigTable table, String key) {
    if (table.has(key + "_env")) {
      return key + "_env";
    }
    return table.has(key + "_file") ? key + "_file" : key;
  }

  /// Leaves out the variables.
  @Override
  public String toString() {
    return "(hidden)";
  }
}
