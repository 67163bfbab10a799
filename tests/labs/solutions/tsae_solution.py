"""A solution of the lab tsae."""

import random

from netsplit import Node, command, field, run


class MyTsae(Node):
    name = "my-tsae"
    content = field("list")
    log = field("list")
    summaries = field("map")
    commands = {"write": command(text="text")}

    def start(self) -> None:
        self.content, self.log = self.saved.get("content", []), self.saved.get("log", [])
        self.summaries = self.saved.get("summaries", {replica: dict.fromkeys(self.nodes, 0) for replica in self.nodes})
        self.every("1s", "session")

    def do_write(self, text: str) -> None:
        self.on_entries(self.me, [(self.me, self.summaries[self.me][self.me] + 1, text)])

    def timer_session(self) -> None:
        self.send(random.choice(self.others), "summary", summaries=self.summaries, first=True)

    def on_summary(self, peer: str, summaries: dict[str, dict[str, int]], first: bool) -> None:
        for replica in self.others:
            for author, number in summaries[replica].items():
                self.summaries[replica][author] = max(self.summaries[replica][author], number)
        if news := [entry for entry in self.log if entry[1] > summaries[peer][entry[0]]]:
            self.send(peer, "entries", news=news)
        if first:
            self.send(peer, "summary", summaries=self.summaries, first=False)
        self.log = [entry for entry in self.log if any(entry[1] > has[entry[0]] for has in self.summaries.values())]

    def on_entries(self, peer: str, news: list[tuple[str, int, str]]) -> None:
        for author, number, text in news:
            if number == self.summaries[self.me][author] + 1:
                self.summaries[self.me][author] = number
                self.log.append([author, number, text])
                self.content.append(text)
        self.save(content=self.content, log=self.log, summaries=self.summaries)


run(MyTsae)
