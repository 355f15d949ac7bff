package org.martlet.e2e.chaos;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.martlet.e2e.chaos.ObjectTruth.Change;
import org.martlet.e2e.chaos.ObjectTruth.Outcome;
import org.martlet.e2e.chaos.ObjectTruth.State;

/// One client: one operation after the other on objects of its own, and reads of everybody's.
/// It writes through the first proxy, and reads through any.
final class Client {
  private static final byte[] NOTHING = new byte[0];

  private final int number;
  private final Environment to;
  private final World world;
  private final Registers registers;
  private final Random random;
  private final ObjectReads reads;
  private final Listing listing;

  Client(int number, Environment to, World world, Registers registers, long seed) {
    this.number = number;
    this.to = to;
    this.world = world;
    this.registers = registers;
    this.random = new Random(seed * 31 + number);
    this.reads = new ObjectReads(to.findings());
    this.listing = new Listing(to.findings());
  }

  private ProxyClient writer() {
    return to.proxies().first().swift();
  }

  private ProxyClient reader() {
    // Two of them go on reading through a proxy that is cut off.
    List<Gateway> choice = number < 2 ? to.proxies().all() : to.proxies().healthy();
    return choice.get(random.nextInt(choice.size())).swift();
  }

  /// One operation, drawn by lot.
  void act() {
    List<ObjectTruth> own = world.ofClient(number);
    ObjectTruth object = own.get(random.nextInt(own.size()));
    int dice = random.nextInt(100);
    if (dice < 35) {
      change(object, Change.PUT);
    } else if (dice < 47) {
      change(object, Change.POST);
    } else if (dice < 56) {
      change(object, Change.DELETE);
    } else if (dice < 72) {
      read(object, dice < 66);
    } else if (dice < 80) {
      readRange(object);
    } else if (dice < 88) {
      List<ObjectTruth> all = world.all();
      readOfAnother(all.get(random.nextInt(all.size())));
    } else if (dice < 92) {
      list(World.shared(random.nextInt(World.SHARED)));
    } else if (dice < 95) {
      registers.act(random);
    } else {
      passing();
    }
  }

  void change(ObjectTruth object, Change change) {
    int operation = object.begin(change);
    String what = change + " " + object.container() + "/" + object.name() + " " + operation;
    to.journal().add("begin " + what);
    long began = System.nanoTime();
    int status = -1;
    try {
      HttpResponse<byte[]> answer = send(object, change, operation);
      status = answer.statusCode();
      what += " " + ObjectReads.header(answer, "X-Trans-Id");
    } catch (ConnectException e) {
      // The proxy is down: nothing was sent.
      object.end(operation, change, Outcome.NOT_DONE);
      to.journal().add("unsent " + what);
      to.findings().count("unsent");
      return;
    } catch (IOException e) {
      // No answer: it may have happened.
      to.journal().add("lost " + what + " " + e);
    }
    Outcome outcome = outcome(object, change, status, began);
    object.end(operation, change, outcome);
    to.journal().add("end " + what + " " + status + " " + outcome);
    to.findings().count(change + " " + outcome);
  }

  private HttpResponse<byte[]> send(ObjectTruth object, Change change, int operation)
      throws IOException {
    String path = "/" + object.container() + "/" + object.name();
    String number = Integer.toString(operation);
    return switch (change) {
      case PUT ->
          writer()
              .send(
                  "PUT",
                  path,
                  Content.body(object.name(), operation),
                  "Content-Type",
                  Content.type(operation),
                  "X-Object-Meta-Operation",
                  number);
      case POST -> writer().send("POST", path, NOTHING, "X-Object-Meta-Operation", number);
      case DELETE -> writer().send("DELETE", path, NOTHING);
    };
  }

  private Outcome outcome(ObjectTruth object, Change change, int status, long began) {
    int done =
        switch (change) {
          case PUT -> 201;
          case POST -> 202;
          case DELETE -> 204;
        };
    if (status == done) {
      return Outcome.DONE;
    }
    boolean unanswered = status < 0 || status >= 500 || status == 408 || status == 499;
    if (unanswered) {
      to.findings().count("unavailable " + to.grades().worstSince(began));
    } else if (change == Change.PUT || status != 404) {
      to.findings()
          .add(
              "ANSWER",
              change + " " + object.container() + "/" + object.name() + " answered " + status);
    } else if (object.isSurelyThere()) {
      to.findings().count(change + " 404 of what is there");
    }
    return Outcome.UNKNOWN;
  }

  /// Of an object of its own: nobody changes it meanwhile.
  private void read(ObjectTruth object, boolean newest) {
    long began = System.nanoTime();
    Optional<State> found = get(object, newest);
    Grade grade = to.grades().worstSince(began);
    to.findings().count(found.isEmpty() ? "GET unavailable " + grade : "GET answered");
    if (found.isEmpty()) {
      return;
    }
    if (!found.get().isLive() && object.isSurelyThere() && grade != Grade.MANY) {
      to.findings().add("UNREADABLE", name(object) + " is 404, grade " + grade);
    } else if (newest && grade == Grade.CALM && !object.possible().contains(found.get())) {
      to.findings()
          .add("STALE", name(object) + " is " + found.get() + ", may be " + object.possible());
    } else if (!object.possible().contains(found.get())) {
      to.findings().anomaly(name(object) + " is " + found.get() + ", may be " + object.possible());
    }
  }

  /// Within the longest body that the object may have.
  private void readRange(ObjectTruth object) {
    int size =
        object.possible().stream()
            .filter(State::isLive)
            .mapToInt(state -> Content.size(object.name(), state.data()))
            .max()
            .orElse(0);
    int first = random.nextInt(size + 1);
    int last = first + random.nextInt(random.nextBoolean() ? 100 : 400_000);
    try {
      HttpResponse<byte[]> answer =
          reader().send("GET", "/" + name(object), NOTHING, "Range", "bytes=" + first + "-" + last);
      to.findings().count("range " + answer.statusCode());
      if (answer.statusCode() == 206) {
        reads.range(object, answer, first, last);
      }
    } catch (IOException e) {
      to.findings().count("range cut");
    }
  }

  private void readOfAnother(ObjectTruth object) {
    to.findings().count(get(object, false).isEmpty() ? "GET failed" : "GET answered");
  }

  private Optional<State> get(ObjectTruth object, boolean newest) {
    String path = "/" + object.container() + "/" + object.name();
    try {
      HttpResponse<byte[]> answer =
          newest
              ? reader().send("GET", path, NOTHING, "X-Newest", "true")
              : reader().send("GET", path, NOTHING);
      to.journal()
          .add(
              "read "
                  + path
                  + " "
                  + answer.statusCode()
                  + " "
                  + ObjectReads.header(answer, "X-Trans-Id"));
      return reads.state(newest ? "newest" : "proxy", object, answer, true);
    } catch (IOException e) {
      // The connection was cut: a client knows that this is not the body.
      to.findings().count("GET cut");
      return Optional.empty();
    }
  }

  private static String name(ObjectTruth object) {
    return object.container() + "/" + object.name();
  }

  private void list(String container) {
    long began = System.nanoTime();
    try {
      HttpResponse<byte[]> answer = reader().send("GET", "/" + container + "?format=json", NOTHING);
      Grade grade = to.grades().worstSince(began);
      if (answer.statusCode() == 200) {
        listing.rows("proxy", container, answer.body(), world);
        to.findings().count("list");
      } else if (answer.statusCode() == 404 && grade != Grade.MANY) {
        to.findings().add("UNREADABLE", "container " + container + " is 404, grade " + grade);
      } else {
        to.findings().count("list unavailable " + grade);
      }
    } catch (IOException e) {
      to.findings().count("list cut");
    }
  }

  /// The next thing in the life of a container that comes and goes.
  private void passing() {
    World.Passing own = world.passing(number);
    ContainerTruth container = own.container();
    if (!container.isSurelyThere()) {
      container("PUT", container, true);
      return;
    }
    ObjectTruth object = own.objects().get(random.nextInt(own.objects().size()));
    if (object.isSurelyGone() && random.nextBoolean()) {
      change(object, Change.PUT);
    } else if (!object.isSurelyGone()) {
      change(object, Change.DELETE);
    } else if (own.objects().stream().allMatch(ObjectTruth::isSurelyGone)) {
      container("DELETE", container, false);
    }
  }

  private void container(String method, ContainerTruth container, boolean there) {
    to.journal().add("begin " + method + " " + container.name());
    int status = -1;
    try {
      status = writer().send(method, "/" + container.name(), NOTHING).statusCode();
    } catch (IOException e) {
      to.journal().add("lost " + method + " " + container.name() + " " + e);
    }
    Outcome outcome =
        switch (status) {
          case 201, 202, 204 -> Outcome.DONE;
          case 409 -> Outcome.NOT_DONE;
          default -> Outcome.UNKNOWN;
        };
    container.end(there, outcome);
    to.journal().add("end " + method + " " + container.name() + " " + status + " " + outcome);
    to.findings().count("container " + method + " " + outcome);
  }
}
