// The steps are in the task: netsplit lab shards

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import netsplit.Netsplit;

class MyShards extends Netsplit.StateMachine {
  record Put(long operation, int key, int value) {}

  record Get(long operation, int key) {}

  record PutOk(long operation) {}

  record GetOk(long operation, int value) {}

  record NotPrimary(long operation, String hint) {}

  record AskConfiguration(int number) {}

  record Configuration(int number, List<Integer> owners) {}

  static final int SHARDS = 4;
  int group;
  int configuration;
  Set<Integer> owned = new TreeSet<>();
  Map<Integer, Integer> data = new TreeMap<>();

  @Override
  protected void declare(Netsplit.Declaration it) {
    it.name("my-shards");
    it.provides("sharded-register");
    it.field("configuration");
    it.field("owned");
    it.field("data");
    it.badge("configuration");
    it.badge("cells", "owned");
    it.badge("cells", "data");
  }

  @Override
  protected void start() {
    group = nodes.indexOf(me) / 3;
    every("200ms", "poll");
  }

  List<String> serversOf(int group) {
    return nodes.subList(3 * group, 3 * group + 3);
  }

  void timerPoll() {
    // Steps 2, 4
    if (leads) send("controller", new AskConfiguration(configuration + 1));
  }

  void on(String controller, Configuration next) {
    // Step 1
  }

  void on(String client, Put put) {
    // Step 1
  }

  void on(String client, Get get) {
    // Step 1
  }

  @Override
  protected void whenApplied(Object command) {
    // Steps 1, 2, 3, 4
  }

  @Override
  protected Object takeSnapshot() {
    // Step 5
    return null;
  }

  @Override
  protected void loadSnapshot(Object snapshot) {
    // Step 5
  }

  public static void main(String[] arguments) {
    Netsplit.run(MyShards.class);
  }
}
