"""Writes an entry every two seconds. The last one is not settled."""

from netsplit import Node, field, run


class Diary(Node):
    name = "diary"
    log = field("list")
    commit = field("integer")
    badge = [{"cells": "log", "settled": "commit", "colour": 0}, {"bar": "next_entry"}]

    def start(self) -> None:
        self.after("2s", "next_entry")

    def timer_next_entry(self) -> None:
        self.commit = len(self.log)
        self.log.append([self.commit + 1, "tea"])
        self.start()


run(Diary)
