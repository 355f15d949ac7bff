package org.martlet.proxyserver.s3.iam;

import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.manage.PolicyAdministration;
import org.martlet.proxyserver.auth.policy.Holder;

/// The actions on the inline policies of users and groups, for one call.
record IamInlinePolicies(PolicyAdministration policies, Manager by, IamForm form, IamResult out) {
  void put(Holder holder) throws InterruptedException {
    policies.putInline(by, holder, name(), form.document());
  }

  void get(Holder holder) throws InterruptedException {
    out.holder(holder).element("PolicyName", name());
    out.document("PolicyDocument", policies.inline(by, holder, name()));
  }

  void delete(Holder holder) throws InterruptedException {
    policies.removeInline(by, holder, name());
  }

  void list(Holder holder) throws InterruptedException {
    out.names("PolicyNames", policies.inline(by, holder).keySet());
  }

  private String name() {
    return form.name("PolicyName");
  }
}
