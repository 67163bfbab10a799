import netsplit.Netsplit;
import netsplit.Netsplit.Ruling;

/** A split-brain strategy: the larger side survives. In a tie, the side of the oldest member survives. */
class MyStrategy extends Netsplit.Strategy {
  String role = "";

  @Override
  protected void declare(Netsplit.Declaration it) {
    it.name("my-strategy");
    it.about(Netsplit.text("the larger side survives, or the older one", "sobrevive el lado mayor, o el más antiguo"));
    it.param("role").help("only members with this role count; default: all");
  }

  @Override
  protected Ruling decide(Netsplit.View view) {
    if (!view.indirect().isEmpty()) return new Ruling("down-indirectly-connected", "only some links are cut");
    // Step 1: return "down-reachable" if this side is the smaller one.
    // Step 2: in a tie, keep the side of the member with the highest age.
    // Step 3: if role is set, count only the members that have it among their roles.
    return new Ruling("down-unreachable", "the others must have crashed");
  }

  public static void main(String[] arguments) {
    Netsplit.run(MyStrategy.class);
  }
}
