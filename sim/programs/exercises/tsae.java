import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import netsplit.Netsplit;

// The session of timestamped anti-entropy (TSAE): two replicas exchange summaries, and then the entries that the other lacks.
// An entry's timestamp is its position in its author's log. There are no acknowledgements, so the log is never purged.
class TsaeSession extends Netsplit.Node {
  record Write(String text) {}

  record Entry(String author, int position, String text) {}

  record Summary(Map<String, Integer> has, boolean first) {}

  record Entries(List<Entry> news) {}

  record Learn(String peer) {}

  long period = Netsplit.SECOND;
  boolean initiates = true;
  int entries, received;
  String content = "";
  Map<String, List<String>> log = new TreeMap<>();

  @Override
  protected void declare(Netsplit.Declaration it) {
    it.name("tsae-session");
    it.about(Netsplit.text("anti-entropy sessions with summary vectors", "sesiones de antientropía con vectores resumen"));
    it.param("period").type("duration").help("time between two sessions");
    it.param("initiates").help("whether this replica starts sessions");
    it.field("entries").help("entries in the log");
    it.field("received").help("entries that have arrived, with duplicates");
    it.field("content").help("the whole log");
    it.mark(Learn.class, Netsplit.text("{node} gets entries from {peer}", "{node} recibe entradas de {peer}"))
        .type("peer", "node");
  }

  @Override
  protected void start() {
    for (String author : nodes) log.put(author, new ArrayList<>());
    log = saved("log", log);
    store();
    if (initiates) every(period, "session");
  }

  Map<String, Integer> summary() {
    Map<String, Integer> lengths = new TreeMap<>();
    for (String author : nodes) lengths.put(author, log.get(author).size());
    return lengths;
  }

  void store() {
    // Step 4: make the log survive a crash.
    List<String> texts = new ArrayList<>();
    for (String author : nodes) texts.addAll(log.get(author));
    entries = texts.size();
    content = String.join(" ", texts);
  }

  void command(Write write) {
    log.get(me).add(write.text());
    store();
  }

  void timerSession() {
    send(others.get(random.nextInt(others.size())), new Summary(summary(), true));
  }

  void on(String peer, Summary theirs) {
    // Step 1: send Entries with the news that the peer lacks. Positions count from 0.
    // Step 3: if this is the first summary of the session, answer with your own.
  }

  void on(String peer, Entries message) {
    Map<String, Integer> before = summary();
    received += message.news().size();
    // Step 2: append each entry that is the next one of its author.
    // Another session may have brought it already.
    if (summary().equals(before)) return;
    mark(new Learn(peer));
    store();
  }

  public static void main(String[] arguments) {
    Netsplit.run(TsaeSession.class);
  }
}
