package org.martlet.e2e.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A server of a cluster that is made by hand: one role, and a directory with its files.
public class RoleMachine extends Machine {
  public static final String NODE = "node";
  public static final String OBJECTS = "object-server";
  public static final String LISTINGS = "container-server";
  public static final String PROXY = "proxy-server";

  private final String role;

  /// @param role the command that serves
  public RoleMachine(String role, Path directory, Path release) {
    super(directory, directory.getFileName().toString(), 0, release);
    this.role = role;
  }

  public String role() {
    return role;
  }

  /// Starts its server unless that runs, and does not wait.
  ///
  /// @param once variables for this start only
  public void launch(Map<String, String> once) {
    if (!isAlive()) {
      begin(once, role + " " + (role.equals(NODE) ? root() : root().resolve(role + ".toml")));
    }
  }

  @Override
  public void awaitReady() {
    server().await(Pattern.compile(" ready$"));
  }

  @Override
  public Path home() {
    return root();
  }

  @Override
  public String clusterOption() {
    return "--cluster=" + root().resolve("cluster.toml");
  }

  @Override
  protected List<String> prefix() {
    return List.of();
  }
}
