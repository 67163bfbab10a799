// The steps are in the task: netsplit lab raft

import java.util.ArrayList;
import java.util.List;
import netsplit.Netsplit;

class MyRaft extends Netsplit.Node {
  record Propose() {}

  record Entry(int term, String value) {}

  record RequestVote(int term, int lastTerm, int length) {}

  record Vote(int term, boolean granted) {}

  record Append(int term, int previous, int previousTerm, List<Entry> entries, int commit) {}

  record Appended(int term, boolean ok, int length) {}

  int term;
  String voted;
  boolean leading;
  List<Entry> log = new ArrayList<>();
  int commit;

  @Override
  protected void declare(Netsplit.Declaration it) {
    it.name("my-raft");
    it.field("term");
    it.field("voted").type("node");
    it.field("leading");
    it.field("log");
    it.field("commit");
    it.badge("term");
    it.badge("cells", "log").with("settled", "commit").with("colour", 0);
    it.badge("ring", "election");
  }

  @Override
  protected void start() {
    // Step 2
    waitForLeader();
  }

  void waitForLeader() {
    after(random.nextInt(300, 601) * Netsplit.MILLISECOND, "election");
  }

  void lead() {
    leading = true;
    cancel("election");
    timerHeartbeat();
  }

  void command(Propose command) {
    if (!leading) return;
    log.add(new Entry(term, String.valueOf(random.nextInt(100))));
    save("log", log);
  }

  void timerElection() {
    // Step 1
  }

  void on(String peer, RequestVote message) {
    // Steps 1, 2, 5
  }

  void on(String peer, Vote message) {
    // Steps 1, 2
  }

  void timerHeartbeat() {
    // Steps 1, 3
    if (leading) after("100ms", "heartbeat");
  }

  void on(String peer, Append message) {
    // Steps 1, 2, 3, 4
  }

  void on(String peer, Appended message) {
    // Steps 2, 3, 4
  }

  public static void main(String[] arguments) {
    Netsplit.run(MyRaft.class);
  }
}
