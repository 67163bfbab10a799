"""The steps are in the task: netsplit lab tsae"""

import random

from netsplit import Node, command, field, run


class MyTsae(Node):
    name = "my-tsae"
    content = field("list")
    log = field("list")
    summaries = field("map")
    badge = [{"cells": "content"}, {"cells": "log"}, {"ring": "session"}]
    commands = {"write": command(text="text")}

    def start(self) -> None:
        """Step 5"""
        self.summaries = {replica: {author: 0 for author in self.nodes} for replica in self.nodes}
        self.every("1s", "session")

    def do_write(self, text: str) -> None:
        """Step 1"""

    def timer_session(self) -> None:
        self.send(random.choice(self.others), "summary", summaries=self.summaries, first=True)

    def on_summary(self, peer: str, summaries: dict[str, dict[str, int]], first: bool) -> None:
        """Steps 2, 3, 4"""

    def on_entries(self, peer: str, news: list[tuple[str, int, str]]) -> None:
        """Step 2"""


run(MyTsae)
