import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import netsplit.Netsplit;

/** A solution of the lab store, and of the store's part of the lab snapshots. */
class MyStore extends Netsplit.StateMachine {
  record Put(long operation, int key, int value) {}

  record Get(long operation, int key) {}

  record PutOk(long operation) {}

  record GetOk(long operation, int value) {}

  record Snapshot(Map<Integer, Integer> data, Set<Long> executed) {}

  Map<Integer, Integer> data = new HashMap<>();
  Set<Long> executed = new HashSet<>();
  /** The client, by operation. */
  Map<Long, String> waiting = new HashMap<>();

  @Override
  protected void declare(Netsplit.Declaration it) {
    it.name("my-store");
    it.provides("register");
    it.field("data");
  }

  void on(String client, Put put) {
    waiting.put(put.operation(), client);
    propose(put);
  }

  void on(String client, Get get) {
    waiting.put(get.operation(), client);
    propose(get);
  }

  @Override
  protected void whenApplied(Object command) {
    if (command instanceof Put put) {
      if (executed.add(put.operation())) data.put(put.key(), put.value());
      answer(put.operation(), new PutOk(put.operation()));
    } else if (command instanceof Get get) {
      answer(get.operation(), new GetOk(get.operation(), data.getOrDefault(get.key(), 0)));
    }
  }

  void answer(long operation, Object reply) {
    String client = waiting.remove(operation);
    if (client != null) send(client, reply);
  }

  @Override
  protected Object takeSnapshot() {
    return new Snapshot(data, executed);
  }

  @Override
  protected void loadSnapshot(Object snapshot) {
    data = ((Snapshot) snapshot).data();
    executed = ((Snapshot) snapshot).executed();
  }

  public static void main(String[] arguments) {
    Netsplit.run(MyStore.class);
  }
}
