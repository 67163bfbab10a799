import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import netsplit.Netsplit;

/** A solution of the lab raft that also serves the lab store. */
class MyRaft extends Netsplit.Consensus {
  record Propose() {}

  record Entry(int term, String value) {}

  record Forward(String command) {}

  record RequestVote(int term, int lastTerm, int length) {}

  record Vote(int term, boolean granted) {}

  record Append(int term, int previous, int previousTerm, List<Entry> entries, int commit) {}

  record Appended(int term, boolean ok, int length) {}

  int term;
  String voted;
  boolean leading;
  List<Entry> log = new ArrayList<>();
  int commit;
  String leader;
  Set<String> votes = new HashSet<>();
  Map<String, Integer> sent = new HashMap<>(), matched = new HashMap<>();

  @Override
  protected void declare(Netsplit.Declaration it) {
    it.name("my-raft");
    it.field("term");
    it.field("voted").type("node");
    it.field("leading");
    it.field("log");
    it.field("commit");
  }

  @Override
  protected void start() {
    term = saved("term", 0);
    voted = saved("voted", null);
    log = saved("log", log);
    waitForLeader();
  }

  void waitForLeader() {
    after(random.nextInt(300, 601) * Netsplit.MILLISECOND, "election");
  }

  void command(Propose command) {
    on(me, new Forward(String.valueOf(random.nextInt(100))));
  }

  @Override
  protected void whenProposed(String command) {
    if (leading) on(me, new Forward(command));
    else if (leader != null) send(leader, new Forward(command));
  }

  void on(String peer, Forward message) {
    if (!leading) return;
    log.add(new Entry(term, message.command()));
    save("log", log);
  }

  void timerElection() {
    see(term + 1);
    voteFor(me);
    votes.add(me);
    send(others, new RequestVote(term, termAt(log.size()), log.size()));
  }

  void on(String peer, RequestVote request) {
    int last = termAt(log.size());
    boolean isRecent = request.lastTerm() > last || request.lastTerm() == last && request.length() >= log.size();
    boolean granted = see(request.term()) && (voted == null || voted.equals(peer)) && isRecent;
    if (granted) voteFor(peer);
    send(peer, new Vote(term, granted));
  }

  void on(String peer, Vote vote) {
    if (!see(vote.term()) || !vote.granted() || votes.isEmpty() || leading) return;
    votes.add(peer);
    if (2 * votes.size() <= nodes.size()) return;
    leading = true;
    for (String other : others) {
      sent.put(other, log.size());
      matched.put(other, 0);
    }
    cancel("election");
    timerHeartbeat();
  }

  void timerHeartbeat() {
    if (!leading) return;
    after("100ms", "heartbeat");
    for (String peer : others) {
      int at = sent.get(peer);
      send(peer, new Append(term, at, termAt(at), log.subList(at, log.size()), commit));
    }
  }

  void on(String peer, Append append) {
    int previous = append.previous(), end = previous + append.entries().size();
    if (see(append.term())) {
      leader = peer;
      waitForLeader();
    }
    if (append.term() < term || previous > log.size() || termAt(previous) != append.previousTerm()) {
      send(peer, new Appended(term, false, commit));
      return;
    }
    if (end > log.size() || !log.subList(previous, end).equals(append.entries())) {
      log.subList(previous, log.size()).clear();
      log.addAll(append.entries());
      save("log", log);
    }
    commitTo(Math.min(append.commit(), end));
    send(peer, new Appended(term, true, end));
  }

  void on(String peer, Appended answer) {
    if (!see(answer.term()) || !leading) return;
    if (answer.ok()) matched.merge(peer, answer.length(), Math::max);
    sent.put(peer, Math.min(Math.max(matched.get(peer), answer.length()), log.size()));
    List<Integer> lengths = new ArrayList<>(matched.values());
    lengths.add(log.size());
    Collections.sort(lengths);
    int stored = lengths.get(others.size() / 2);
    if (termAt(stored) == term) commitTo(stored);
  }

  void commitTo(int index) {
    while (commit < index) apply(log.get(commit++).value());
  }

  /** Follows a higher term. Returns whether the term is the current one. */
  boolean see(int seen) {
    if (seen > term) {
      if (leading) waitForLeader();
      term = seen;
      voted = leader = null;
      leading = false;
      votes.clear();
      save("term", term);
      save("voted", null);
    }
    return seen == term;
  }

  void voteFor(String candidate) {
    voted = candidate;
    save("voted", candidate);
    waitForLeader();
  }

  int termAt(int index) {
    return index == 0 ? 0 : log.get(index - 1).term();
  }

  public static void main(String[] arguments) {
    Netsplit.run(MyRaft.class);
  }
}
