package org.martlet.cli.user;

import picocli.CommandLine.Mixin;

/// The common parts of the commands that need a user or the cluster's secret.
abstract class LoginCommand extends UserCommand {
  @Mixin private NamedLogin login = new NamedLogin();

  @Override
  final Login login() {
    return login;
  }
}
