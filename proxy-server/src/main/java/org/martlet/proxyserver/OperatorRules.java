package org.martlet.proxyserver;

import com.google.common.base.Ticker;
import java.time.InstantSource;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.Rule;
import org.martlet.proxyserver.swift.ReadOnly;
import org.martlet.proxyserver.swift.rules.NameCheck;
import org.martlet.proxyserver.swift.rules.RateLimits;
import org.martlet.storageservice.container.CachedInfo;

/// The operator's rules for every API, which are checked one after the other. Swift has them as
/// separate filters. The limits count the requests of all APIs together.
///
/// @param names refuses unwanted names
/// @param readOnly refuses changes of read-only accounts
/// @param rates limits the rate of changes
record OperatorRules(NameCheck names, ReadOnly readOnly, RateLimits rates) implements Rule {
  static OperatorRules of(ProxyServerConfig config, CachedInfo cache, InstantSource clock) {
    RulesConfig rules = config.rules();
    return new OperatorRules(
        new NameCheck(rules.nameCheck()),
        new ReadOnly(config.access().readOnly(), clock),
        new RateLimits(rules.rateLimits(), cache, Ticker.systemTicker(), Thread::sleep));
  }

  @Override
  public void check(String method, ObjectPath path) throws InterruptedException {
    names.check(method, path);
    readOnly.check(method, path);
    rates.check(method, path);
  }
}
