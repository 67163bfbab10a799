"""The steps are in the task: netsplit lab raft"""

import random

from netsplit import MILLISECOND, Node, field, run


class MyRaft(Node):
    name = "my-raft"
    term = field("integer")
    voted = field("node")
    leading = field("flag")
    log = field("list")
    commit = field("integer")
    badge = ["term", {"cells": "log", "settled": "commit", "colour": 0}, {"ring": "election"}]

    def start(self) -> None:
        """Step 2"""
        self.wait_for_leader()

    def wait_for_leader(self) -> None:
        self.after(random.randint(300, 600) * MILLISECOND, "election")

    def lead(self) -> None:
        self.leading = True
        self.cancel("election")
        self.timer_heartbeat()

    def do_propose(self) -> None:
        if self.leading:
            self.log.append([self.term, random.randrange(100)])
            self.save(log=self.log)

    def timer_election(self) -> None:
        """Step 1"""

    def on_request_vote(self, peer: str, term: int, last_term: int, length: int) -> None:
        """Steps 1, 2, 5"""

    def on_vote(self, peer: str, term: int, granted: bool) -> None:
        """Steps 1, 2"""

    def timer_heartbeat(self) -> None:
        """Steps 1, 3"""
        if self.leading:
            self.after("100ms", "heartbeat")

    def on_append(self, peer: str, term: int, previous: int, previous_term: int, entries: list[list[int]], commit: int) -> None:
        """Steps 1, 2, 3, 4"""

    def on_appended(self, peer: str, term: int, ok: bool, length: int) -> None:
        """Steps 2, 3, 4"""


run(MyRaft)
