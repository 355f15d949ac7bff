package org.martlet.common.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.martlet.common.disk.PowerSwitch;

class CachedStoreTest extends KeyValueContract {
  private static final int SLOTS = 8;

  private final CountedKeyValues databases =
      new CountedKeyValues(new InMemoryKeyValues(new PowerSwitch()));

  /// What happens once, when a call of the database behind the cache is about to return.
  private final Map<String, Executable> after = new HashMap<>();

  @Override
  KeyValueOpener opener() {
    return (directory, families, log) ->
        new CachedStore(hooked(databases.open(directory, families, log)), List.of(ROWS), SLOTS);
  }

  @Override
  Path directory() {
    return Path.of("/device/index");
  }

  private KeyValueStore hooked(KeyValueStore store) {
    return (KeyValueStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {KeyValueStore.class},
            (self, method, arguments) -> {
              try {
                Object result = method.invoke(store, arguments);
                Executable hook = after.remove(method.getName());
                if (hook != null) {
                  hook.execute();
                }
                return result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  private KeyValueStore open() throws KeyValueFault {
    return opener().open(directory(), List.of(POINTS, ROWS));
  }

  private static void put(KeyValueStore store, String key, String value) throws KeyValueFault {
    store.write(store.newBatch().put(ROWS, bytes(key), bytes(value)), WriteMode.NO_LOG);
  }

  private static String get(KeyValueStore store, String key) throws KeyValueFault {
    return text(store.get(ROWS, bytes(key)));
  }

  @Test
  void aPeekNeverAsksTheDatabaseAndNeverLagsBehindIt() throws Exception {
    CachedStore store = (CachedStore) open();
    assertThat(store.peek(ROWS, bytes("a"))).isEmpty();
    put(store, "a", "1");
    assertThat(store.peek(ROWS, bytes("a")).orElseThrow().value()).hasValue(bytes("1"));

    after.put("write", () -> assertThat(store.peek(ROWS, bytes("a"))).isEmpty());
    put(store, "a", "2");
    assertThat(after).isEmpty();
    assertThat(store.peek(ROWS, bytes("a")).orElseThrow().value()).hasValue(bytes("2"));
    assertThat(databases.takeLooks()).isZero();
  }

  @Test
  void answersWhatWasWrittenOrReadWithoutTheDatabase() throws Exception {
    KeyValueStore store = open();
    put(store, "a", "1");
    assertThat(get(store, "b")).isNull();
    assertThat(databases.takeLooks()).isEqualTo(1);

    assertThat(get(store, "a")).isEqualTo("1");
    assertThat(get(store, "b")).isNull();
    assertThat(databases.takeLooks()).isZero();
  }

  @Test
  void keepsNeitherLargeValuesNorOtherFamilies() throws Exception {
    KeyValueStore store = open();
    String large = "x".repeat(CachedStore.MAX_BYTES);
    put(store, "a", "small");
    put(store, "a", large);
    for (int i = 0; i < 2; i++) {
      assertThat(get(store, "a")).isEqualTo(large);
      assertThat(store.get(POINTS, bytes("a"))).isNull();
    }
    assertThat(databases.takeLooks()).isEqualTo(4);
  }

  @Test
  void aReadThatAWriteOvertakesLeavesNothingOutdated() throws Exception {
    KeyValueStore store = open();
    after.put("get", () -> put(store, "a", "new"));

    assertThat(get(store, "a")).isNull();
    assertThat(get(store, "a")).isEqualTo("new");
  }

  @Test
  void aReadThatARangeOvertakesLeavesNothingOutdated() throws Exception {
    KeyValueStore store = open();
    store.write(
        store
            .newBatch()
            .deleteRange(ROWS, bytes("x"), bytes("y"))
            .put(ROWS, bytes("a"), bytes("old")),
        WriteMode.NO_LOG);
    after.put(
        "get",
        () ->
            store.write(
                store.newBatch().deleteRange(ROWS, bytes("a"), bytes("b")), WriteMode.NO_LOG));

    assertThat(get(store, "a")).isEqualTo("old");
    assertThat(get(store, "a")).isNull();
  }

  @Test
  void isNeverBehindTheDatabaseDuringAWrite() throws Exception {
    KeyValueStore store = open();
    put(store, "a", "old");
    List<String> seen = new ArrayList<>();
    after.put("write", () -> seen.add(get(store, "a")));
    put(store, "a", "new");
    after.put("write", () -> seen.add(get(store, "a")));
    store.write(store.newBatch().deleteRange(ROWS, bytes("a"), bytes("b")), WriteMode.NO_LOG);

    assertThat(seen).containsExactly("new", null);
  }

  @Test
  void asksTheDatabaseAfterAWriteThatFailed() throws Exception {
    KeyValueStore store = open();
    put(store, "a", "old");
    after.put(
        "write",
        () -> {
          throw new KeyValueFault(KeyValueFault.Kind.NO_SPACE, "full");
        });
    assertThatThrownBy(() -> put(store, "a", "new")).isInstanceOf(KeyValueFault.class);

    assertThat(get(store, "a")).isEqualTo("new");
    assertThat(databases.takeLooks()).isEqualTo(1);
  }

  @Test
  void callersMayChangeTheirArrays() throws Exception {
    KeyValueStore store = open();
    put(store, "a", "1");
    store.get(ROWS, bytes("a"))[0] = '2';

    assertThat(get(store, "a")).isEqualTo("1");
  }

  @Test
  void agreesWithTheDatabaseWhileKeysShareSlots() throws Exception {
    KeyValueStore store = open();
    Random random = new Random(1);
    for (int round = 0; round < 3000; round++) {
      KeyValueBatch batch = store.newBatch();
      for (int change = random.nextInt(5); change > 0; change--) {
        byte[] key = {(byte) random.nextInt(3 * SLOTS)};
        switch (random.nextInt(20)) {
          case 0 -> batch.deleteRange(ROWS, key, new byte[] {(byte) (key[0] + 3)});
          case 1, 2, 3, 4 -> batch.delete(ROWS, key);
          case 5, 6 -> batch.put(POINTS, key, bytes("of another family"));
          default -> batch.put(ROWS, key, bytes((round + " ").repeat(random.nextInt(90))));
        }
      }
      store.write(batch, WriteMode.NO_LOG);
      byte[] key = {(byte) random.nextInt(3 * SLOTS)};
      assertThat(store.get(ROWS, key)).isEqualTo(store.multiGet(ROWS, List.of(key)).getFirst());
    }
  }
}
