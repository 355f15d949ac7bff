package org.martlet.remote.swift;

import java.time.Duration;
import java.util.List;
import org.martlet.common.config.Secret;
import org.martlet.remote.SourceFault;

/// A way to get a token.
interface Login {
  /// @param storageUrls those that the log-in names
  record Token(Secret text, Duration life, List<String> storageUrls) {}

  Token logIn() throws SourceFault;

  /// The ids of all projects, if the token may list them.
  default List<String> projects(Token token) throws SourceFault {
    return List.of();
  }
}
