"""A solution of the lab raft that is driven by ticks. A leader begins with an empty entry, and sends small batches."""

import random
from dataclasses import dataclass
from enum import Enum

from netsplit import Node, field, run

Role = Enum("Role", "FOLLOWER CANDIDATE LEADER")
BATCH = 8


@dataclass(frozen=True)
class Entry:
    term: int
    value: int


class MyRaft(Node):
    name = "my-raft"
    term = field("integer")
    voted = field("node")
    leading = field("flag")
    log = field("list")
    commit = field("integer")

    def start(self):
        self.term, self.voted, self.log = self.saved.get("term", 0), self.saved.get("voted"), self.saved.get("log", [])
        self.role, self.votes, self.next, self.match = Role.FOLLOWER, set(), {}, {}
        self.wait()
        self.every("50ms", "tick")

    def wait(self):
        self.ticks_left = random.randint(7, 12)

    def become(self, role):
        self.role, self.leading = role, role is Role.LEADER

    def term_at(self, index):
        return self.log[index - 1].term if index else 0

    def append(self, value):
        self.log.append(Entry(self.term, value))
        self.save(log=self.log)

    def is_current(self, term):
        if term > self.term:
            if self.leading:
                self.wait()
            self.term, self.voted = term, None
            self.become(Role.FOLLOWER)
            self.save(term=term, voted=None)
        return term == self.term

    def do_propose(self):
        if self.leading:
            self.append(random.randrange(1, 100))

    def timer_tick(self):
        self.ticks_left -= 1
        if self.ticks_left > 0:
            return
        if self.leading:
            self.ticks_left = 2
            for peer, index in self.next.items():
                after = index - 1, self.term_at(index - 1)
                entries = self.log[index - 1 :][:BATCH]
                self.send(peer, "append", term=self.term, after=after, entries=entries, commit=self.commit)
            return
        self.term, self.voted, self.votes = self.term + 1, self.me, {self.me}
        self.become(Role.CANDIDATE)
        self.save(term=self.term, voted=self.me)
        self.wait()
        self.send(self.others, "request_vote", term=self.term, last=(self.term_at(len(self.log)), len(self.log)))

    def on_request_vote(self, peer, term, last):
        if self.is_current(term) and self.voted in (None, peer) and last >= (self.term_at(len(self.log)), len(self.log)):
            self.voted = peer
            self.save(voted=peer)
            self.wait()
            self.send(peer, "vote", term=term)

    def on_vote(self, peer, term):
        if self.is_current(term) and self.role is Role.CANDIDATE:
            self.votes.add(peer)
            if 2 * len(self.votes) > len(self.nodes):
                self.become(Role.LEADER)
                self.next, self.match = dict.fromkeys(self.others, len(self.log) + 1), dict.fromkeys(self.others, 0)
                self.ticks_left = 1
                self.append(0)

    def on_append(self, peer, term, after, entries, commit):
        if not self.is_current(term):
            return
        self.become(Role.FOLLOWER)
        self.wait()
        index, its_term = after
        if index > len(self.log) or self.term_at(index) != its_term:
            return self.send(peer, "refused", term=term, index=min(index, len(self.log) + 1))
        for place, entry in enumerate(entries, index):
            if self.log[place : place + 1] != [entry]:
                self.log[place:] = [entry]
                self.save(log=self.log)
        self.commit = max(self.commit, min(commit, index + len(entries)))
        self.send(peer, "stored", term=term, length=index + len(entries))

    def on_refused(self, peer, term, index):
        if self.is_current(term) and self.leading:
            self.next[peer] = max(self.match[peer] + 1, min(self.next[peer], index))

    def on_stored(self, peer, term, length):
        if not self.is_current(term) or not self.leading:
            return
        self.match[peer] = max(self.match[peer], length)
        self.next[peer] = self.match[peer] + 1
        copies = 1 + sum(own >= length for own in self.match.values())
        if length > self.commit and self.term_at(length) == self.term and 2 * copies > len(self.nodes):
            self.commit = length


run(MyRaft)
