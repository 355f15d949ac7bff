package org.martlet.launcher.declare;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.cli.declare.Account;
import org.martlet.cli.user.ProxyClient.Call;
import org.martlet.cli.user.UserApi;
import org.martlet.common.runtime.Seeds;

/// Applies random files that each name a few things. Afterwards, requests are allowed exactly as
/// far as all files together have said: what a file leaves out gives nobody a right.
@Tag("operations")
class ApplyPropertyIT {
  private static final String FIRST =
      """
      user = [{ name = 'firm:ann', groups = ['staff'] }]
      bucket = [{ account = 'firm', name = 'files', policy = '''{"Statement": {"Effect": "Deny", "Principal": "*",
        "Action": "s3:GetObject*", "Resource": "arn:aws:s3:::files/private"}}''' }]
      [[policy]]
      account = 'firm'
      name = 'readwrite'
      groups = ['staff']
      [[policy]]
      account = 'firm'
      name = 'keep'
      groups = ['guests']
      document = '{"Statement": {"Effect": "Deny", "Action": "s3:DeleteObject*", "Resource": "*"}}'
      """;

  /// What a file can say, with the words for both ways.
  private enum Switch {
    GUEST("user", "groups = ['staff', 'guests']", "groups = ['staff']"),
    USER_OFF("user", "disabled = true", "disabled = false"),
    READ_ONLY("key", "read_only = true", "read_only = false"),
    EXPIRES("key", "expires = 2999-01-01", "expires = 'never'"),
    NO_LISTING(
        "key",
        "policy = '{\"Statement\": {\"Effect\": \"Allow\", \"Action\": \"s3:*Object\", \"Resource\": \"*\"}}'",
        "policy = 'none'"),
    KEY_OFF("key", "disabled = true", "disabled = false"),
    STAFF_OFF("group", "disabled = true", "disabled = false"),
    PUBLIC("bucket", "public_read = true", "public_read = false");

    final String table;
    final String on;
    final String off;

    Switch(String table, String on, String off) {
      this.table = table;
      this.on = on;
      this.off = off;
    }

    /// These hide the effect of all others.
    boolean isRare() {
      return on.equals("disabled = true");
    }
  }

  private final Set<Switch> stated = EnumSet.noneOf(Switch.class);
  private final List<String> files = new ArrayList<>();

  static long[] seeds() {
    return Seeds.from(1, 1, 2);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void onlyWhatAFileStatesGivesARight(long seed, @TempDir Path root) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    try (AppliedMachine machine = new AppliedMachine(root)) {
      machine.apply(0, FIRST);
      for (String name : List.of("open", "private")) {
        UserApi.body(new Account(machine.api, "firm").s3(new Call("PUT", "/files/" + name)));
      }
      String secret = "";
      for (int round = 0; round < 30; round++) {
        String old = secret;
        secret = round == 0 || random.nextBoolean() ? "secret number " + round : secret;
        files.add(next(random, secret));
        machine.apply(0, files.getLast());
        compare(machine, secret);
        if (!old.isEmpty() && !old.equals(secret)) {
          assertThat(machine.signed("app", old, "GET", "/files")).isEqualTo(403);
        }
      }
      assertThat(machine.apply(0, files.getLast())).endsWith("Nothing to change.\n");
    }
  }

  private String next(SplittableRandom random, String secret) {
    String group = lines("group", random);
    return "[[user]]\nname = 'firm:ann'\nkeep_access_keys = true\n"
        + lines("user", random)
        + "[[key]]\nuser = 'firm:ann'\nid = 'app'\nsecret = '%s'\n".formatted(secret)
        + lines("key", random)
        + (group.isEmpty() ? "" : "[[group]]\naccount = 'firm'\nname = 'staff'\n" + group)
        + "[[bucket]]\naccount = 'firm'\nname = 'files'\n"
        + lines("bucket", random);
  }

  private String lines(String table, SplittableRandom random) {
    StringBuilder lines = new StringBuilder();
    for (Switch one : Switch.values()) {
      if (one.table.equals(table) && random.nextInt(3) == 0) {
        boolean isOn = random.nextInt(one.isRare() ? 4 : 2) == 0;
        lines.append(isOn ? one.on : one.off).append('\n');
        stated.remove(one);
        stated.addAll(isOn ? Set.of(one) : Set.of());
      }
    }
    return lines.toString();
  }

  private void compare(AppliedMachine machine, String secret) throws Exception {
    boolean signs = !stated.contains(Switch.USER_OFF) && !stated.contains(Switch.KEY_OFF);
    boolean isStaff = signs && !stated.contains(Switch.STAFF_OFF);
    boolean writes = isStaff && !stated.contains(Switch.READ_ONLY);
    boolean isPublic = stated.contains(Switch.PUBLIC);
    expect(machine.signed("app", secret, "GET", "/files/open"), isStaff || (signs && isPublic));
    expect(machine.signed("app", secret, "GET", "/files/private"), false);
    expect(machine.signed("app", secret, "PUT", "/files/new"), writes);
    expect(
        machine.signed("app", secret, "DELETE", "/files/new"),
        writes && !stated.contains(Switch.GUEST));
    expect(
        machine.signed("app", secret, "GET", "/files"),
        isStaff && !stated.contains(Switch.NO_LISTING));
    expect(machine.anonymous("/files/open"), isPublic);
    expect(machine.anonymous("/files/private"), false);
    assertThat(machine.api.keys("firm:ann").getFirst().expires().isPresent())
        .as("the expiry after %s", files)
        .isEqualTo(stated.contains(Switch.EXPIRES));
  }

  private void expect(int status, boolean isAllowed) {
    assertThat(status)
        .as("%s after %s", stated, files)
        .isIn(isAllowed ? List.of(200, 204) : List.of(403));
  }
}
