package org.martlet.proxyserver.s3.replication;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.proxyserver.s3.lifecycle.RuleWriter;
import org.martlet.proxyserver.s3.xml.XmlWriter;

/// Writes the rules of a `ReplicationConfiguration` with the elements that the client sent.
record ReplicationWriter(NamedDestination destination, MirrorRule rule, XmlWriter out) {
  static XmlWriter write(Map<NamedDestination, List<MirrorRule>> all) {
    XmlWriter out = XmlWriter.answer("ReplicationConfiguration");
    List<ReplicationWriter> rules = new ArrayList<>();
    all.forEach(
        (destination, some) ->
            some.forEach(rule -> rules.add(new ReplicationWriter(destination, rule, out))));
    rules.sort(
        Comparator.comparingInt(one -> Integer.parseInt("0" + one.note(ReplicationReader.NUMBER))));
    out.element("Role", rules.getFirst().note("Role"));
    rules.forEach(ReplicationWriter::writeRule);
    return out;
  }

  private void writeRule() {
    out.start("Rule").element("ID", rule.id());
    ifGiven("Priority", note("Priority"));
    RuleWriter.filter(rule.filter(), out);
    out.element("Status", rule.enabled() ? "Enabled" : "Disabled");
    switches("Rule");
    if (Switch.in(ReplicationReader.CRITERIA).stream()
        .anyMatch(one -> !note(one.element).isEmpty())) {
      out.start(ReplicationReader.CRITERIA);
      switches(ReplicationReader.CRITERIA);
      out.end();
    }
    out.start("Destination")
        .element("Bucket", rule.notes().getOrDefault("Bucket", destination.arn()));
    ifGiven("Account", destination.account());
    ifGiven("StorageClass", rule.storageClass());
    ifGiven("AccessControlTranslation", "Owner", note("Owner"));
    ifGiven("EncryptionConfiguration", "ReplicaKmsKeyID", rule.kmsKey());
    switches("Destination");
    out.end().end();
  }

  private void switches(String parent) {
    for (Switch one : Switch.in(parent)) {
      if (!note(one.element).isEmpty()) {
        out.start(one.element).element("Status", note(one.element));
        one.period().ifPresent(name -> ifGiven(name, "Minutes", note(name)));
        out.end();
      }
    }
  }

  private String note(String name) {
    return rule.notes().getOrDefault(name, "");
  }

  private void ifGiven(String name, String text) {
    if (!text.isEmpty()) {
      out.element(name, text);
    }
  }

  private void ifGiven(String parent, String name, String text) {
    if (!text.isEmpty()) {
      out.start(parent).element(name, text).end();
    }
  }
}
