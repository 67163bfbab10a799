// The steps are in the task: netsplit lab store

import java.util.Map;
import java.util.TreeMap;
import netsplit.Netsplit;

class MyStore extends Netsplit.StateMachine {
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
    // Step 1
  }

  void on(String client, Get get) {
    // Step 2
  }

  @Override
  protected void whenApplied(Object command) {
    // Steps 1, 2, 3
  }

  public static void main(String[] arguments) {
    Netsplit.run(MyStore.class);
  }
}
