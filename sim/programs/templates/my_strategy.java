import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import netsplit.Netsplit;
import netsplit.Netsplit.Member;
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
    List<Member> members = new ArrayList<>(view.members());
    // The other side may already count its joining members.
    members.addAll(view.joining().stream().filter(m -> !m.reachable()).toList());
    members.removeIf(m -> !role.isEmpty() && !m.roles().contains(role));
    if (members.isEmpty()) return new Ruling("down-all", "no member counts");
    long here = members.stream().filter(Member::reachable).count();
    if (2 * here != members.size())
      return ruling(2 * here > members.size(), "this side has " + here + " of " + members.size() + " members");
    Member oldest = Collections.max(members, Comparator.comparingInt(Member::age));
    return ruling(oldest.reachable(), "the sides are equal, and the oldest member is " + oldest.name());
  }

  private static Ruling ruling(boolean survives, String reason) {
    return new Ruling(survives ? "down-unreachable" : "down-reachable", reason);
  }

  public static void main(String[] arguments) {
    Netsplit.run(MyStrategy.class);
  }
}
