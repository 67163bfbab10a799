"""Two-phase commit with presumed abort. The first node coordinates one transaction after another."""
import random
from netsplit import Node, field, mark, param, run


class Commit(Node):
    name = "commit"
    bug = param("text", "none", "none, counts-votes, old-vote or unsaved-decision")
    timeout = param("duration", "200ms", "how long a node waits for an answer")
    decided = field("integer")  # the last transaction whose outcome this node has learnt
    outcome = field("text")
    marks = {
        "vote": mark("{node} votes {answer} on transaction {txn}", txn="integer", answer="text"),
        "decide": mark("{node} decides {outcome} for transaction {txn}", txn="integer", outcome="text"),
    }
    invariants = {
        "atomic": {
            "says": "all nodes decide a transaction alike",
            "both": ["decided"],
            "same": ["decided"],
            "different": ["outcome"],
        }
    }

    def start(self):
        self.log = dict(self.saved.get("log", {}))
        self.voted = dict(self.saved.get("voted", {}))
        self.txn, self.open, self.yes = self.saved.get("txn", 0), False, []
        self.every(3 * self.timeout, "begin" if self.me == self.nodes[0] else "ask")

    def decide(self, txn, outcome):
        if txn not in self.log:
            self.log[txn] = outcome
            if not (self.bug == "unsaved-decision" and self.me == self.nodes[0]):
                self.save(log=self.log)
            self.decided, self.outcome = txn, outcome
            self.mark("decide", txn=txn, outcome=outcome)

    def finish(self, outcome):
        self.open = False
        self.decide(self.txn, outcome)
        self.send(self.others, "decision", txn=self.txn, outcome=outcome)

    def timer_begin(self):
        self.txn, self.open, self.yes = self.txn + 1, True, []
        self.save(txn=self.txn)
        self.send(self.others, "prepare", txn=self.txn)
        self.after(self.timeout, "again")
        self.after(2 * self.timeout, "expire")

    def timer_again(self):
        if self.open:
            self.send(self.others, "prepare", txn=self.txn)

    def timer_expire(self):
        if self.open:
            self.finish("abort")

    def on_vote(self, peer, txn, yes):
        if not self.open or (txn != self.txn and self.bug != "old-vote"):
            return
        if not yes:
            return self.finish("abort")
        self.yes.append(peer)
        if len(self.yes if self.bug == "counts-votes" else set(self.yes)) == len(self.others):
            self.finish("commit")

    def on_query(self, peer, txn):
        if not (self.open and txn == self.txn):
            self.send(peer, "decision", txn=txn, outcome=self.log.get(txn, "abort"))

    def on_prepare(self, peer, txn):
        if txn not in self.voted:
            self.voted[txn] = txn not in self.log and random.random() < 0.8
            self.save(voted=self.voted)
            self.mark("vote", txn=txn, answer="yes" if self.voted[txn] else "no")
            if not self.voted[txn]:
                self.decide(txn, "abort")
        self.send(peer, "vote", txn=txn, yes=self.voted[txn])

    def on_decision(self, peer, txn, outcome):
        self.decide(txn, outcome)

    def timer_ask(self):
        for txn in self.voted:
            if txn not in self.log:
                self.send(self.nodes[0], "query", txn=txn)


run(Commit)
