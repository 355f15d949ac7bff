package org.martlet.launcher.serve;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.FastOption;
import org.martlet.cli.options.HomeOption;
import org.martlet.cli.terminal.SchemeOption;
import org.martlet.common.erasure.Scheme;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.SchemeFit;
import org.martlet.control.machine.Disks;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.OldHome;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// What `serve` and `server` share: their options, and the way from directories to a machine.
final class StartOptions {
  @Mixin private FastOption fast = new FastOption();
  @Mixin private HomeOption homes = new HomeOption();

  @Option(
      names = "--erasure",
      paramLabel = "K+M",
      converter = SchemeOption.class,
      description =
          "At the first start: erasure coding for large objects, such as 4+2, on K+M disks or more.")
  private @Nullable Scheme erasure;

  Home existingHome(List<Path> disks) {
    return homes.existing(disks);
  }

  /// Sets the machine up, or applies the command line to it, and takes its home.
  ///
  /// @param network changes what the command line names
  /// @param ifAlone changes the result, once, if no other machine knows this one
  /// @param folders become buckets, if the machine is new
  Home open(
      List<Path> disks,
      UnaryOperator<Network> network,
      UnaryOperator<Network> ifAlone,
      BucketFolders folders)
      throws IOException {
    Network first = network.apply(Network.ALONE);
    Home home = homes.of(disks);
    if (erasure != null) {
      check(erasure, home, disks);
    }
    if (!home.exists()) {
      fast.check(disks);
      folders.remove();
      try {
        Disks.checkNew(disks);
        home.makeDirectories();
      } catch (IOException | UserMistake e) {
        folders.restore();
        throw e;
      }
    }
    home.serve();
    if (home.exists()) {
      // Before anything rewrites the settings. The server reports what stays damaged.
      MachineServer.repairOf(home).mend();
      OldHome.catchUp(home, disks);
      Network next = network.apply(home.machine().network());
      Setup.follow(home, disks, home.isAlone() ? ifAlone.apply(next) : next);
    } else {
      home.write(home.firstKeyDue(), String.join("\n", folders.namesWithDue(home)));
      Setup.found(
          home, ifAlone.apply(first), Optional.empty(), disks, Optional.ofNullable(erasure));
    }
    fast.applyTo(home);
    return home;
  }

  private void check(Scheme scheme, Home home, List<Path> disks) throws IOException {
    if (!home.exists()) {
      Optional<String> lack = SchemeFit.lack(scheme, List.of(disks.size()));
      if (lack.isPresent()) {
        throw new UserMistake(lack.get());
      }
    } else if (new LayoutFile(home.rings())
        .read()
        .filter(layout -> layout.schemes().contains(scheme))
        .isEmpty()) {
      throw new UserMistake(
          "--erasure only applies to the first start. Start without it, and then run: martlet cluster apply --erasure %s --default"
              .formatted(scheme));
    }
  }
}
