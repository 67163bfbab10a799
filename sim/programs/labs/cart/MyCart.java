// The steps are in the task: netsplit lab cart

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import netsplit.Netsplit;

class MyCart extends Netsplit.Node {
  record Add(String item) {}

  record Remove(String item) {}

  record State(Map<String, String> added, Set<String> removed) {}

  Map<String, List<String>> cart = new TreeMap<>();

  @Override
  protected void declare(Netsplit.Declaration it) {
    it.name("my-cart");
    it.field("cart");
    it.badge("cells", "cart");
    it.badge("ring", "gossip");
  }

  @Override
  protected void start() {
    // Step 5
    every("1s", "gossip");
  }

  void command(Add command) {
    // Step 1
  }

  void command(Remove command) {
    // Step 2
  }

  void timerGossip() {
    // Steps 1, 2, 4
  }

  void on(String peer, State message) {
    // Steps 1, 2, 3
  }

  public static void main(String[] arguments) {
    Netsplit.run(MyCart.class);
  }
}
