"""The rules of the lab raft."""

from typing import Any

from netsplit_check import Check, Objection, run, say


class RaftCheck(Check):
    protocol = "my-raft"
    fields = {"term": "integer", "voted": "node", "leading": "flag", "log": "list", "commit": "integer"}

    def start(self) -> None:
        self.voters: dict[tuple[int, str], set[str]] = {}  # by term and candidate
        self.holders: dict[tuple[int, int], set[str]] = {}  # by index and term: all nodes that ever had the entry
        self.committed: list[object] = []
        self.committed_in: list[int] = []  # the term in which each entry was committed
        self.leader_logs: dict[int, list[object]] = {}  # by term
        self.candidate_logs: dict[tuple[int, str], tuple[int, int]] = {}  # the last term and the length, by term and candidate

    def update(self) -> None:
        node = self.after
        self.voters.setdefault((node.term, node.voted), set()).add(node.me)
        for index, (term, _value) in enumerate(node.log, 1):
            self.holders.setdefault((index, term), set()).add(node.me)
        if node.leading:
            self.leader_logs[node.term] = node.log
        if node.voted == node.me:
            self.candidate_logs.setdefault((node.term, node.me), end_of(node.log))
        self.news = node.log[len(self.committed) : max(node.commit, 0)]
        self.committed += self.news
        self.committed_in += [node.term] * len(self.news)

    def check_one_leader(self) -> Objection:
        node = self.after
        voters = sorted(self.voters.get((node.term, node.me), ()))
        if node.leading and 2 * len(voters) <= len(self.nodes):
            return self.blame(
                "leads term {} with the votes of {}.", "lidera el mandato {} con los votos de {}.", node.term, voters
            )
        return None

    def check_one_vote(self) -> Objection:
        old, new = self.before, self.after
        if new.term < old.term:
            return self.blame("goes back from term {} to {}.", "retrocede del mandato {} al {}.", old.term, new.term)
        if new.term == old.term and old.voted not in (None, new.voted):
            return self.blame(
                "takes back its vote for node {} in term {}.", "retira su voto al nodo {} en el mandato {}.", old.voted, old.term
            )
        return None

    def check_elected(self) -> Objection:
        leaders = [node.me for node in self.nodes if node.leading]
        if len(leaders) > 1:
            return say("These nodes lead: {}.", "Estos nodos son líderes: {}.", leaders)
        return None if leaders else say("No node leads.", "Ningún nodo es líder.")

    def check_log_is_saved(self) -> Objection:
        if self.has_started and self.after.log != self.before.log:
            return self.blame("had {}, and starts with {}.", "tenía {} y arranca con {}.", self.before.log, self.after.log)
        return None

    def check_appends(self) -> Objection:
        old, new = self.before, self.after
        if old.leading and new.leading and new.log[: len(old.log)] != old.log:
            return self.blame("changes its log while it leads.", "altera su registro mientras es líder.")
        if self.command == "propose" and not new.leading and new.log != old.log:
            return self.blame("appends a proposal, but does not lead.", "añade una propuesta sin ser líder.")
        if self.command == "propose" and new.leading and [entry[0] for entry in new.log[len(old.log) :]] != [new.term]:
            return self.blame("must append one entry of its term.", "debe añadir una entrada de su mandato.")
        return None

    def check_keeps_entries(self) -> Objection:
        old, new = self.before, self.after
        if self.has_started or new.log[: len(old.log)] == old.log:
            return None
        index = next(index for index, entry in enumerate(old.log) if new.log[index : index + 1] != [entry])
        # One step may follow the leaders of several terms. The entry then conflicts with one of them.
        logs = [log for term, log in self.leader_logs.items() if old.term <= term <= new.term]
        if all(log[index : index + 1] == [old.log[index]] for log in logs):
            return self.blame(
                "removes entry {}, {}, which conflicts with no entry of its leader.",
                "quita la entrada {}, {}, que no está en conflicto con ninguna de su líder.",
                index + 1,
                old.log[index],
            )
        return None

    def check_votes_for_recent(self) -> Objection:
        old, new = self.before, self.after
        candidate = self.candidate_logs.get((new.term, new.voted))
        is_new_vote = (old.term, old.voted) != (new.term, new.voted) and not self.has_started
        # A follower may note the leader of its term as its vote. That elects nobody.
        if is_new_vote and candidate and new.term not in self.leader_logs and candidate < min(end_of(old.log), end_of(new.log)):
            return self.blame(
                "votes for node {}, whose log has the last term {} and the length {}. Its own has {} and {}.",
                "vota al nodo {}, cuyo registro tiene el último mandato {} y la longitud {}. El suyo tiene {} y {}.",
                new.voted,
                *candidate,
                *end_of(new.log),
            )
        return None

    def check_logs_match(self) -> Objection:
        log = self.after.log
        for other in self.nodes:
            same = max((index for index, (own, its) in enumerate(zip(log, other.log), 1) if own[0] == its[0]), default=0)
            if log[:same] != other.log[:same]:
                return self.blame(
                    "has {}, and node {} has {}.", "tiene {}, y el nodo {} tiene {}.", log[:same], other.me, other.log[:same]
                )
        return None

    def check_commit_is_safe(self) -> Objection:
        node = self.after
        if not 0 <= node.commit <= len(node.log):
            return self.blame(
                "has commit {} and a log of length {}.",
                "tiene commit {} y un registro de longitud {}.",
                node.commit,
                len(node.log),
            )
        if (own := node.log[: node.commit]) != self.committed[: node.commit]:
            return self.blame(
                "commits {}, but {} was committed.", "confirma {}, pero se había confirmado {}.", own, self.committed
            )
        if not self.news:
            return None
        holders = sorted(self.holders[node.commit, own[-1][0]])
        # Section 5.4.2 allows an entry of an older term that all nodes have.
        if 2 * len(holders) <= len(self.nodes) or (own[-1][0] != node.term and len(holders) < len(self.nodes)):
            values = node.commit, own[-1][0], node.term, holders
            return self.blame(
                "commits entry {} of term {} in term {}. It has reached {}.",
                "confirma la entrada {}, del mandato {}, en el mandato {}. Ha llegado a {}.",
                *values,
            )
        return None

    def check_committed_stays(self) -> Objection:
        if len(self.after.log) < self.before.commit:
            return self.blame("removes the committed entry {}.", "quita la entrada confirmada {}.", self.before.commit)
        count = len(self.committed) - len(self.news)
        keepers = [node.me for node in self.nodes if node.log[:count] == self.committed[:count]]
        if 2 * len(keepers) <= len(self.nodes):
            return say(
                "Entry {} is committed, but only {} keep it.",
                "La entrada {} está confirmada, pero solo la conservan {}.",
                count,
                keepers,
            )
        return None

    def check_leader_complete(self) -> Objection:
        node = self.after
        for index, (entry, term) in enumerate(zip(self.committed, self.committed_in), 1):
            if node.leading and term < node.term and node.log[index - 1 : index] != [entry]:
                return self.blame(
                    "leads without the committed entry {}, {}.", "lidera sin la entrada confirmada {}, {}.", index, entry
                )
        return None

    def check_leader_commits(self) -> Objection:
        for node in self.nodes:
            if node.leading and node.commit < len(node.log) and node.log[-1][0] == node.term:
                values = node.me, node.commit, len(node.log)
                return say("Node {} has committed {} of {} entries.", "El nodo {} ha confirmado {} de {} entradas.", *values)
        return None

    def check_replicated(self) -> Objection:
        for leader in self.nodes:
            late = [node for node in self.nodes if node.commit < len(leader.log)]
            if late and leader.leading and leader.log and leader.log[-1][0] == leader.term:
                values = late[0].me, late[0].commit, len(leader.log)
                return say("Node {} has committed {} of {} entries.", "El nodo {} ha confirmado {} de {} entradas.", *values)
        return None

    def blame(self, english: str, spanish: str, *values: object) -> Objection:
        return say("Node {} " + english, "El nodo {} " + spanish, self.after.me, *values)


def end_of(log: list[Any]) -> tuple[int, int]:
    """Returns the last term and the length. A greater pair is more up to date."""
    return log[-1][0] if log else 0, len(log)


run(RaftCheck)
