"""The rules of the lab raft, for a Raft that removes the first entries of its log.

No field has the number of removed entries, so the check finds the place of each log by its content. If a log has no certain
place, the rest of the run is judged only by its terms and votes. A log of another form breaks every rule on logs.
"""

from types import SimpleNamespace as State
from typing import Any, Callable, Optional

from netsplit_check import Check, Objection, run, say
from raft_check import RaftCheck


class SnapshotsCheck(Check):
    protocol = RaftCheck.protocol
    fields = RaftCheck.fields

    def start(self) -> None:
        self.whole = RaftCheck()  # It gets the logs with their removed entries.
        self.whole.nodes = list(self.nodes)
        self.whole.start()
        self.removed = {node.me: 0 for node in self.nodes}
        self.values: dict[tuple[int, int], object] = {}  # by position and term
        self.knows_logs = True
        self.unreadable: Objection = None

    def update(self) -> None:
        whole, place = self.whole, [node.me for node in self.nodes].index(self.after.me)
        whole.before, whole.has_started = whole.nodes[place], self.has_started
        self.unreadable = self.unreadable or self.objection_to_form()
        log = self.whole_log() if self.knows_logs and not self.unreadable else None
        self.knows_logs = log is not None
        whole.after = whole.nodes[place] = State(**{**vars(self.after), "log": log or []})
        whole.update()

    def objection_to_form(self) -> Objection:
        for entry in self.after.log:
            if not (isinstance(entry, list) and len(entry) == 2 and isinstance(entry[0], int)):
                return say(
                    "The check cannot read the log of node {}. It has the entry {}; each entry must be [term, value].",
                    "La comprobación no puede leer el registro del nodo {}. Tiene la entrada {}; cada una debe ser [mandato, valor].",
                    self.after.me,
                    entry,
                )
        return None

    def whole_log(self) -> Optional[list[Any]]:
        count = self.count_removed()
        if count is None:
            return None
        committed = self.whole.committed
        # A leader may remove an entry in the step in which it commits it.
        front = (committed + self.whole.before.log[len(committed) :])[:count]
        if len(front) < count:
            return None
        self.removed[self.after.me] = count
        for position, (term, value) in enumerate(self.after.log, count):
            self.values[position, term] = value
        return [*front, *self.after.log]

    def count_removed(self) -> Optional[int]:
        old, new, earlier = self.before, self.after, self.removed[self.after.me]
        # Such a program leaves the removed entries out of `commit`.
        if new.commit < old.commit and len(new.log) < len(old.log) and not self.has_started:
            return None
        most = max(earlier, new.commit)
        if not new.log:
            is_explained = self.has_started or new.commit > old.commit or most >= earlier + len(old.log)
            return most if is_explained else None
        matches = {count: self.matches_after(count) for count in range(0 if self.has_started else earlier, most + 1)}
        best = [count for count, found in matches.items() if found == max(matches.values()) >= 0]
        # A log can have the same command several times, and then fits several places.
        if earlier in best and new.log[: len(old.log)] == old.log:
            return earlier
        if (same_end := earlier + len(old.log) - len(new.log)) in best and old.log[-len(new.log) :] == new.log:
            return int(same_end)
        return best[0] if len(best) == 1 else None

    def matches_after(self, count: int) -> int:
        """Returns the number of known entries if the log follows `count` removed ones, or -1 if it cannot."""
        known = 0
        for position, (term, value) in enumerate(self.after.log, count):
            if (position, term) not in self.values:
                if not self.after.leading or term != self.after.term:
                    return -1
            elif self.values[position, term] != value:
                return -1
            else:
                known += 1
        return known

    def on_logs(self, rule: Callable[[], Objection]) -> Objection:
        return rule() if self.knows_logs else self.unreadable

    def check_one_leader(self) -> Objection:
        return self.whole.check_one_leader()

    def check_one_vote(self) -> Objection:
        return self.whole.check_one_vote()

    def check_log_is_saved(self) -> Objection:
        return self.on_logs(self.whole.check_log_is_saved)

    def check_keeps_entries(self) -> Objection:
        return self.on_logs(self.whole.check_keeps_entries)

    def check_votes_for_recent(self) -> Objection:
        return self.on_logs(self.whole.check_votes_for_recent)

    def check_commit_is_safe(self) -> Objection:
        return self.on_logs(self.whole.check_commit_is_safe)

    def check_commit_grows(self) -> Objection:
        return self.on_logs(self.whole.check_commit_grows)

    def check_committed_stays(self) -> Objection:
        return self.on_logs(self.whole.check_committed_stays)

    def check_leader_complete(self) -> Objection:
        return self.on_logs(self.whole.check_leader_complete)

    def check_knows_logs(self) -> Objection:
        """No stage expects this. It tells a teacher whether the other rules have judged a run's logs."""
        return None if self.knows_logs else say("A log has no certain place.", "No se sabe dónde empieza un registro.")


run(SnapshotsCheck)
