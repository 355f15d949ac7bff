package org.martlet.control.api;

import java.io.IOException;
import java.util.List;

/// Reports the state of the cluster as JSON, and changes its rings. All methods may block.
public interface ClusterFacts {
  /// The output of `martlet status --json`, at most some seconds old.
  ///
  /// @throws IOException with the reason as a text, if no server answers
  byte[] status() throws IOException;

  /// What has happened in the last 24 hours: `since`, `events[]` (`time`, `about`, `text`; the
  /// latest first), and figures by the minute in lists of equal length: `times`, `requests`,
  /// `failed`, `read_millis`, `free_bytes`. `proxies[]` (`address`, `fault`, `since`) have the same
  /// figures for the last minute. For charts: `read_median_millis`, `write_millis`,
  /// `write_median_millis`, and `capacity[]` (`name`, `samples[]`, `forecast`).
  byte[] lately();

  /// The latest warnings and errors of all servers, as `martlet log --json` prints them.
  ///
  /// @param text that they contain, such as a transaction id; empty for all of them
  byte[] log(String text);

  /// The log levels of a server, by logger.
  ///
  /// @param server an address from [#status]
  /// @throws IllegalArgumentException with the reason as a text, if it is no server of the cluster
  /// @throws IOException with the reason as a text, if it does not answer
  byte[] logLevels(String server) throws IOException;

  /// Sets a log level until the server restarts, and answers as [#logLevels] does.
  ///
  /// @param level empty for that of the logger above
  /// @param user who wants it, for the log
  /// @throws IllegalArgumentException with the reason as a text, if one of them is invalid
  /// @throws IOException with the reason as a text, if the server does not answer
  byte[] setLogLevel(String server, String logger, String level, String user) throws IOException;

  /// What the accounts use, at most some minutes old: `time`, `complete` (whether all servers have
  /// told all of them), `count` and `bytes` of all, `accounts[]` (`account`, `containers`,
  /// `objects`, `bytes`, `quota_bytes` or null; the largest first, a thousand at most).
  ///
  /// @throws IOException with the reason as a text, if no server answers
  byte[] accounts() throws IOException;

  /// The same from a sample that is cheap in any cluster, and `complete` in a small one.
  byte[] someAccounts();

  /// The output of `martlet where --json`.
  ///
  /// @param path of an object, a container or an account
  /// @throws IllegalArgumentException with the reason as a text, if this is not a path
  /// @throws IOException with the reason as a text, if no device answers
  byte[] where(String path) throws IOException;

  /// A ring, and what other weights would change in it: `ring`, `version`, `partitions`, `copies`,
  /// `moving`, `later`, `wait_seconds`, `dispersion`, `planned_dispersion`, `commands[]`,
  /// `obstacle` (why [#apply] cannot do it, or null), `devices[]` (`id`, `node`, `device`,
  /// `region`, `zone`, `weight`, `new_weight`, `copies`, `planned`). Nothing is changed.
  ///
  /// @param weights new ones, each as `ID:WEIGHT`
  /// @throws IllegalArgumentException with the reason as a text, if the ring cannot be like that
  /// @throws IOException with the reason as a text, if somebody else is trying a change
  byte[] ring(String name, List<String> weights) throws IOException;

  /// Lets paused replication go on everywhere.
  ///
  /// @param user who wants it, for the log
  /// @throws IOException with the reason as a text, if some servers do not do so
  void resumeReplication(String user) throws IOException;

  /// Gives the rings of this proxy to all servers that have others: `missing[]` (servers that do
  /// not have all of them yet, with the reason).
  ///
  /// @param user who wants it, for the log
  /// @throws Refused if it is not possible now; nothing is sent
  /// @throws IOException with the reason as a text, if no server answers
  byte[] pushRings(String user) throws IOException, Refused;

  ClusterChanges changes();

  /// A change of a ring that an operator has seen and confirmed.
  ///
  /// @param weights as above
  /// @param version of the ring that the operator saw
  /// @param moving how many copies it would move, as the operator saw
  record RingOrder(String ring, List<String> weights, long version, int moving) {}

  /// Puts a changed ring in force: `version`, `moving`, `missing[]` (servers that do not have it
  /// yet, with the reason).
  ///
  /// @param user who wants it, for the log
  /// @throws IllegalArgumentException with the reason as a text, if the ring cannot be like that
  /// @throws Refused if it is not possible now; nothing has changed
  /// @throws IOException with the reason as a text, if a file cannot be written, or no server
  ///     answers
  byte[] apply(RingOrder order, String user) throws IOException, Refused;

  /// A change is not possible in the present state of the cluster. The message says why.
  final class Refused extends Exception {
    private static final long serialVersionUID = 1;

    public Refused(String message) {
      super(message);
    }
  }
}
