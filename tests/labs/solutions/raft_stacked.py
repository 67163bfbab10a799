"""A solution of the lab raft that also serves the labs store, snapshots and shards."""

import random
from typing import Any, Optional

from netsplit import MILLISECOND, Consensus, field, run


class MyRaft(Consensus):
    name = "my-raft"
    term = field("integer")
    voted = field("node")
    leading = field("flag")
    log = field("list")
    commit = field("integer")

    def start(self) -> None:
        self.term, self.voted, self.log = self.saved.get("term", 0), self.saved.get("voted"), self.saved.get("log", [])
        # The snapshot replaces the first `base` entries.
        self.base, self.base_term, self.snapshot = self.saved.get("snapshot", [0, 0, None])
        self.commit = self.base
        if self.snapshot:
            self.install(self.snapshot)
        self.votes: list[str] = []
        self.leader: Optional[str] = None
        self.wait_for_leader()

    def wait_for_leader(self) -> None:
        self.after(random.randint(300, 600) * MILLISECOND, "election")

    def lead(self) -> None:
        self.leading = True
        self.sent, self.matched = dict.fromkeys(self.others, self.length()), dict.fromkeys(self.others, 0)
        self.cancel("election")
        self.timer_heartbeat()

    def do_propose(self) -> None:
        self.on_command(self.me, str(random.randrange(100)))

    def when_proposed(self, command: str) -> None:
        if self.leading:
            self.on_command(self.me, command)
        elif self.leader:
            self.send(self.leader, "command", command=command)

    def on_command(self, peer: str, command: str) -> None:
        if self.leading:
            self.log.append([self.term, command])
            self.save(log=self.log)

    def timer_election(self) -> None:
        self.see(self.term + 1)
        self.vote_for(self.me)
        self.votes = [self.me]
        self.send(self.others, "request_vote", term=self.term, last_term=self.term_at(self.length()), length=self.length())

    def on_request_vote(self, peer: str, term: int, last_term: int, length: int) -> None:
        is_recent = (last_term, length) >= (self.term_at(self.length()), self.length())
        granted = self.see(term) and self.voted in (None, peer) and is_recent
        if granted:
            self.vote_for(peer)
        self.send(peer, "vote", term=self.term, granted=granted)

    def on_vote(self, peer: str, term: int, granted: bool) -> None:
        if self.see(term) and granted and self.votes and not self.leading:
            self.votes.append(peer)
            if 2 * len(set(self.votes)) > len(self.nodes):
                self.lead()

    def timer_heartbeat(self) -> None:
        if self.leading:
            self.after("100ms", "heartbeat")
            for peer, at in self.sent.items():
                self.replicate(peer, at)

    def replicate(self, peer: str, at: int) -> None:
        if at < self.base:
            return self.send(peer, "install", term=self.term, index=self.base, last_term=self.base_term, snapshot=self.snapshot)
        entries = self.log[at - self.base :]
        self.send(
            peer, "append", term=self.term, previous=at, previous_term=self.term_at(at), entries=entries, commit=self.commit
        )

    def on_append(self, peer: str, term: int, previous: int, previous_term: int, entries: list[Any], commit: int) -> None:
        if not self.follow(peer, term) or not self.base <= previous <= self.length() or self.term_at(previous) != previous_term:
            return self.send(peer, "appended", term=self.term, ok=False, length=self.commit)
        end = previous + len(entries)
        if self.log[previous - self.base : end - self.base] != entries:
            self.log[previous - self.base :] = entries
            self.save(log=self.log)
        self.commit_to(min(commit, end))
        self.send(peer, "appended", term=self.term, ok=True, length=end)

    def on_install(self, peer: str, term: int, index: int, last_term: int, snapshot: str) -> None:
        is_current = self.follow(peer, term)
        if is_current and index > self.commit:
            self.compact(index, last_term, snapshot)
            self.commit = index
            self.install(snapshot)
        self.send(peer, "appended", term=self.term, ok=is_current, length=self.commit)

    def on_appended(self, peer: str, term: int, ok: bool, length: int) -> None:
        if not self.see(term) or not self.leading:
            return
        if ok:
            self.matched[peer] = max(self.matched[peer], length)
        self.sent[peer] = min(max(self.matched[peer], length), self.length())
        stored = sorted([self.length(), *self.matched.values()])[len(self.others) // 2]
        if stored > self.commit and self.term_at(stored) == self.term:
            self.commit_to(stored)

    def commit_to(self, index: int) -> None:
        while self.commit < index:
            self.apply(self.log[self.commit - self.base][1])
            self.commit += 1
        if self.commit - self.base >= 10:
            self.ask_snapshot(self.commit)

    def when_snapshot(self, index: int, snapshot: str) -> None:
        self.compact(index, self.term_at(index), snapshot)

    def compact(self, index: int, term: int, snapshot: str) -> None:
        agrees = index <= self.length() and self.term_at(index) == term
        self.log = self.log[index - self.base :] if agrees else []
        self.base, self.base_term, self.snapshot = index, term, snapshot
        self.save(log=self.log, snapshot=[index, term, snapshot])

    def follow(self, peer: str, term: int) -> bool:
        """Returns whether the peer leads the current term."""
        if self.see(term):
            self.leader = peer
            self.wait_for_leader()
        return bool(term == self.term)

    def see(self, term: int) -> bool:
        """Follows a higher term. Returns whether the term is the current one."""
        if term > self.term:
            if self.leading:
                self.wait_for_leader()
            self.term, self.voted, self.leading, self.votes, self.leader = term, None, False, [], None
            self.save(term=term, voted=None)
        return bool(term == self.term)

    def vote_for(self, candidate: str) -> None:
        self.voted = candidate
        self.save(voted=candidate)
        self.wait_for_leader()

    def length(self) -> int:
        return int(self.base + len(self.log))

    def term_at(self, index: int) -> int:
        return int(self.log[index - self.base - 1][0] if index > self.base else self.base_term)


run(MyRaft)
