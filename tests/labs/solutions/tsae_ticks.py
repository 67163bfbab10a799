"""A solution of the lab tsae that is driven by ticks. A replica pulls from its partners in turn, and numbers from 0."""

from typing import NamedTuple

from netsplit import Node, command, field, run

TICKS_IN_SESSION = 8


class Entry(NamedTuple):
    author: str
    number: int
    text: str


class MyTsae(Node):
    name = "my-tsae"
    content = field("list")
    log = field("list")
    commands = {"write": command(text="text")}

    def start(self):
        self.content, self.log = self.saved.get("content", []), self.saved.get("log", [])
        self.counts = self.saved.get("counts", {(replica, author): 0 for replica in self.nodes for author in self.nodes})
        self.ticks, self.inbox = 0, []
        self.every("100ms", "tick")

    def apply(self, entries):
        for entry in entries:
            if entry.number == self.counts[self.me, entry.author]:
                self.counts[self.me, entry.author] += 1
                self.log.append(entry)
                self.content.append(entry.text)
        self.log = [one for one in self.log if one.number >= min(self.counts[name, one.author] for name in self.nodes)]
        self.save(content=self.content, log=self.log, counts=self.counts)

    def do_write(self, text):
        self.apply([Entry(self.me, self.counts[self.me, self.me], text)])

    def on_session(self, peer, counts, entries):
        self.inbox.append((peer, counts, entries))

    def timer_tick(self):
        while self.inbox:
            peer, counts, entries = self.inbox.pop(0)
            self.counts = {key: own if key[0] == self.me else max(own, counts[key]) for key, own in self.counts.items()}
            self.apply(entries or [])
            if entries is None:
                missing = [entry for entry in self.log if entry.number >= counts[peer, entry.author]]
                self.send(peer, "session", counts=self.counts, entries=missing)
        self.ticks += 1
        if self.ticks % TICKS_IN_SESSION == 0:
            partner = self.others[self.ticks // TICKS_IN_SESSION % len(self.others)]
            self.send(partner, "session", counts=self.counts, entries=None)


run(MyTsae)
