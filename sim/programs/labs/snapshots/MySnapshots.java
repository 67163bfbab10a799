// The steps are in the task: netsplit lab snapshots

import java.util.Map;
import java.util.TreeMap;
import netsplit.Netsplit;

class MySnapshots extends Netsplit.StateMachine {
  record Put(long operation, int key, int value) {}

  record Get(long operation, int key) {}

  record PutOk(long operation) {}

  record GetOk(long operation, int value) {}

  Map<Integer, Integer> data = new TreeMap<>();

  @Override
  protected void declare(Netsplit.Declaration it) {
    it.name("my-store");
    it.provides("register");
    it.field("data");
    it.badge("cells", "data");
  }

  void on(String client, Put put) {
    // As in the lab store
  }

  void on(String client, Get get) {
    // As in the lab store
  }

  @Override
  protected void whenApplied(Object command) {
    // As in the lab store
  }

  @Override
  protected Object takeSnapshot() {
    // Steps 1, 2
    return null;
  }

  @Override
  protected void loadSnapshot(Object snapshot) {
    // Steps 1, 2
  }

  public static void main(String[] arguments) {
    Netsplit.run(MySnapshots.class);
  }
}
