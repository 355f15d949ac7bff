package org.martlet.control.api;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;
import org.martlet.control.jobs.Steering;
import org.martlet.control.log.LogPage;
import org.martlet.control.settings.SettingsChange;
import org.martlet.control.settings.SettingsOverview;
import org.martlet.control.status.AccountSurvey;
import org.martlet.control.status.JobSurvey;
import org.martlet.control.status.LogSurvey;
import org.martlet.control.where.WhereReport;

/// Reports the state of the cluster, and changes its rings. All methods may block.
public interface ClusterFacts {
  /// The output of `martlet status --json`, at most some seconds old.
  ///
  /// @throws IOException with the reason as a text, if no server answers
  byte[] status() throws IOException;

  /// What has happened in the last 24 hours: the JSON of `History.Lately`.
  byte[] lately() throws IOException;

  /// The latest warnings and errors of all servers, as `martlet log --json` prints them.
  ///
  /// @param text that they contain, such as a transaction id; empty for all of them
  LogSurvey.Report log(String text);

  /// The log levels of a server.
  ///
  /// @param server an address from [#status]
  /// @throws IllegalArgumentException with the reason as a text, if it is no server of the cluster
  /// @throws IOException with the reason as a text, if it does not answer
  LogPage.Levels logLevels(String server) throws IOException;

  /// Sets a log level until the server restarts, and answers as [#logLevels] does.
  ///
  /// @param level empty for that of the logger above
  /// @param user who wants it, for the log
  /// @throws IllegalArgumentException with the reason as a text, if one of them is invalid
  /// @throws IOException with the reason as a text, if the server does not answer
  LogPage.Levels setLogLevel(String server, String logger, String level, String user)
      throws IOException;

  /// What the accounts use, at most some minutes old.
  ///
  /// @throws IOException with the reason as a text, if no server answers
  AccountSurvey.Report accounts() throws IOException;

  /// The same with all accounts, in the order of their names.
  AccountSurvey.Report allAccounts() throws IOException;

  /// The same from a sample that is cheap in any cluster, and `complete` in a small one.
  AccountSurvey.Report someAccounts();

  /// The output of `martlet where --json`.
  ///
  /// @param path of an object, a container or an account
  /// @throws IllegalArgumentException with the reason as a text, if this is not a path
  /// @throws IOException with the reason as a text, if no device answers
  WhereReport where(String path) throws IOException;

  /// A ring, and what other weights would change in it. Nothing is changed.
  ///
  /// @param weights new ones, each as `ID:WEIGHT`
  /// @throws IllegalArgumentException with the reason as a text, if the ring cannot be like that
  /// @throws IOException with the reason as a text, if somebody else is trying a change
  RingPlan ring(String name, List<String> weights) throws IOException;

  /// The output of `martlet jobs --json`.
  ///
  /// @throws IOException with the reason as a text, if no server answers
  JobSurvey.Listing jobs() throws IOException;

  /// See [JobSurvey#steer].
  String steer(Steering steering) throws IOException;

  /// Lets paused replication go on everywhere.
  ///
  /// @param user who wants it, for the log
  /// @throws IOException with the reason as a text, if some servers do not do so
  void resumeReplication(String user) throws IOException;

  /// @param missing the servers that do not have all rings yet, each with the reason
  record RingsPushed(List<String> missing) {}

  /// Gives the rings of this proxy to all servers that have others.
  ///
  /// @param user who wants it, for the log
  /// @throws Refused if it is not possible now; nothing is sent
  /// @throws IOException with the reason as a text, if no server answers
  RingsPushed pushRings(String user) throws IOException, Refused;

  ClusterChanges changes();

  /// What `martlet config get` and `list` print.
  ///
  /// @throws IllegalArgumentException with the reason as a text, if there is no such key
  /// @throws Refused if no machine tells its settings
  SettingsOverview settings(Optional<String> key, boolean all) throws Refused;

  /// What `martlet config set` and `unset` do.
  ///
  /// @throws IllegalArgumentException with the reason as a text, if a key or a value is wrong
  /// @throws Refused if it is not possible now; nothing has changed
  SettingsOverview change(SettingsChange change) throws Refused;

  /// A change of a ring that an operator has seen and confirmed.
  ///
  /// @param weights as above
  /// @param version of the ring that the operator saw
  /// @param moving how many copies it would move, as the operator saw
  record RingOrder(
      @OrEmpty String ring,
      @OrEmpty List<String> weights,
      @OrEmpty long version,
      @OrEmpty int moving) {}

  /// @param version of the new ring
  /// @param moving copies of partitions that it moves
  /// @param missing the servers that do not have it yet, each with the reason
  record RingApplied(long version, int moving, List<String> missing) {}

  /// Puts a changed ring in force.
  ///
  /// @param user who wants it, for the log
  /// @throws IllegalArgumentException with the reason as a text, if the ring cannot be like that
  /// @throws Refused if it is not possible now; nothing has changed
  /// @throws IOException with the reason as a text, if a file cannot be written, or no server
  ///     answers
  RingApplied apply(RingOrder order, String user) throws IOException, Refused;

  /// A change is not possible in the present state of the cluster. The message says why.
  final class Refused extends Exception {
    private static final long serialVersionUID = 1;

    public Refused(String message) {
      super(message);
    }
  }
}
