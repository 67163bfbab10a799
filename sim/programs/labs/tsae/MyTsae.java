// The steps are in the task: netsplit lab tsae

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import netsplit.Netsplit;

class MyTsae extends Netsplit.Node {
  record Write(String text) {}

  record Entry(String author, int number, String text) {}

  record Summary(Map<String, Map<String, Integer>> summaries, boolean first) {}

  record Entries(List<Entry> news) {}

  List<String> content = new ArrayList<>();
  List<Entry> log = new ArrayList<>();
  Map<String, Map<String, Integer>> summaries = new TreeMap<>();

  @Override
  protected void declare(Netsplit.Declaration it) {
    it.name("my-tsae");
    it.field("content");
    it.field("log");
    it.field("summaries");
    it.badge("cells", "content");
    it.badge("cells", "log");
    it.badge("ring", "session");
  }

  @Override
  protected void start() {
    // Step 5
    for (String replica : nodes) {
      summaries.put(replica, new TreeMap<>());
      for (String author : nodes) summaries.get(replica).put(author, 0);
    }
    every("1s", "session");
  }

  void command(Write command) {
    // Step 1
  }

  void timerSession() {
    send(others.get(random.nextInt(others.size())), new Summary(summaries, true));
  }

  void on(String peer, Summary message) {
    // Steps 2, 3, 4
  }

  void on(String peer, Entries message) {
    // Step 2
  }

  public static void main(String[] arguments) {
    Netsplit.run(MyTsae.class);
  }
}
