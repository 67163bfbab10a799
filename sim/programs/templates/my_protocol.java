import java.util.Set;
import java.util.TreeSet;
import netsplit.Netsplit;

/** A failure detector: each node sends heartbeats, and suspects a peer that stays silent. */
class MyProtocol extends Netsplit.Node {
  record Beat() {}

  record Suspect(String peer) {}

  record Restore(String peer) {}

  long interval = Netsplit.SECOND;
  long timeout = 3 * Netsplit.SECOND;
  Set<String> suspects = new TreeSet<>();

  @Override
  protected void declare(Netsplit.Declaration it) {
    it.name("my-protocol");
    it.about(Netsplit.text("suspects a peer that stays silent", "sospecha del nodo que deja de enviar latidos"));
    it.provides("failure-detector");
    it.param("interval").type("duration").help("time between two heartbeats");
    it.param("timeout").type("duration").help("silence after which a peer is suspected");
    it.field("suspects").type("nodes");
    it.mark(Suspect.class, Netsplit.text("{node} suspects {peer}", "{node} sospecha de {peer}")).type("peer", "node");
    it.mark(Restore.class, Netsplit.text("{node} trusts {peer} again", "{node} confía de nuevo en {peer}"))
        .type("peer", "node")
        .with("ends", "suspect");
  }

  @Override
  protected void start() {
    every(interval, "beat");
    for (String peer : others) after(timeout, "silence", peer);
  }

  @Override
  protected void configured() {
    every(interval, "beat");
  }

  void timerBeat() {
    send(others, new Beat());
  }

  void on(String peer, Beat beat) {
    after(timeout, "silence", peer);
    if (suspects.remove(peer)) mark(new Restore(peer));
  }

  void timerSilence(String peer) {
    missing(peer, now - timeout);
    mark(new Suspect(peer));
    suspects.add(peer);
  }

  public static void main(String[] arguments) {
    Netsplit.run(MyProtocol.class);
  }
}
