package org.martlet.e2e.console;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtendWith;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.Machine;
import org.openqa.selenium.Keys;

/// The console of the [SharedCluster], as the owner of an account sees it.
@ExtendWith(SharedCluster.class)
abstract class TenantCase extends ConsoleCase {
  Tenant tenant;

  @BeforeAll
  void connect(Tenant given, Machine machine) {
    tenant = given;
    client = tenant.client();
    url = machine.console();
  }

  @Override
  final void enter() {
    enter(tenant.owner());
  }

  final void enter(String user) {
    browser.awaitSignIn();
    browser.type("input[name=user]", user);
    browser.type("input[name=key]", Tenant.KEY, Keys.ENTER);
  }
}
