"""Single-decree Paxos. Each node proposes its own name until it has learnt a value."""
import random
from netsplit import Node, field, mark, param, run


class Paxos(Node):
    name = "paxos"
    bug = param("text", "none", "none, last-value, old-promise, unsaved-promise or accept-keeps-promise")
    timeout = param("duration", "200ms", "a proposer waits once to twice this time")
    chosen = field("text")
    ballot = field("integer")
    marks = {
        "propose": mark("{node} opens ballot {ballot}", ballot="integer"),
        "accept": mark("{node} accepts {value} in ballot {ballot}", ballot="integer", value="text"),
        "choose": mark("{node} learns {value} in ballot {ballot}", ballot="integer", value="text"),
    }
    invariants = {"agreement": {"says": "only one value is chosen", "both": ["chosen"], "different": ["chosen"]}}

    def start(self):
        self.promised = 0 if self.bug == "unsaved-promise" else self.saved.get("promised", 0)
        self.accepted = self.saved.get("accepted", (0, ""))
        self.ballot, self.chosen, self.phase = self.saved.get("ballot", 0), self.saved.get("chosen", ""), 0
        self.after(random.randint(self.timeout, 2 * self.timeout), "propose")

    def timer_propose(self):
        if self.chosen:
            return
        self.ballot = (max(self.ballot, self.promised) // 10 + 1) * 10 + self.nodes.index(self.me)
        self.save(ballot=self.ballot)
        self.phase, self.answers, self.best = 1, set(), (0, self.me)
        self.mark("propose", ballot=self.ballot)
        self.send(self.nodes, "prepare", ballot=self.ballot)
        self.after(random.randint(self.timeout, 2 * self.timeout), "propose")

    def on_prepare(self, peer, ballot):
        if ballot > self.promised:
            self.promised = ballot
            self.save(promised=ballot)
            self.send(peer, "promise", ballot=ballot, accepted=self.accepted)

    def on_promise(self, peer, ballot, accepted):
        if self.phase != 1 or (ballot != self.ballot and self.bug != "old-promise"):
            return
        self.answers.add(peer)
        if accepted[0] > (0 if self.bug == "last-value" else self.best[0]):
            self.best = accepted
        if 2 * len(self.answers) > len(self.nodes):
            self.phase, self.answers = 2, set()
            self.send(self.nodes, "accept", ballot=self.ballot, value=self.best[1])

    def on_accept(self, peer, ballot, value):
        if ballot >= self.promised:
            if self.bug != "accept-keeps-promise":
                self.promised = ballot
            self.accepted = (ballot, value)
            self.save(promised=self.promised, accepted=self.accepted)
            self.mark("accept", ballot=ballot, value=value)
            self.send(peer, "accepted", ballot=ballot)

    def on_accepted(self, peer, ballot):
        if self.phase == 2 and ballot == self.ballot:
            self.answers.add(peer)
            if 2 * len(self.answers) > len(self.nodes):
                self.phase, self.chosen = 0, self.best[1]
                self.save(chosen=self.chosen)
                self.mark("choose", ballot=ballot, value=self.chosen)


run(Paxos)
