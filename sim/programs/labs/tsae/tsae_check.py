"""The rules of the lab tsae."""

from netsplit_check import Check, Objection, run, say


class TsaeCheck(Check):
    protocol = "my-tsae"
    fields = {"content": "list", "log": "list"}

    def start(self) -> None:
        self.authors: dict[str, str] = {}  # by text, in the order of the writes
        self.first_numbers: dict[str, int] = {}  # by author: 0 or 1

    def update(self) -> None:
        if self.command == "write":
            self.authors[self.arguments["text"]] = self.after.me

    def check_ordered(self) -> Objection:
        if invented := [text for text in self.after.content if str(text) not in self.authors]:
            return say("Nobody wrote the text {}.", "Nadie escribió el texto {}.", invented[0])
        for author in self.nodes:
            written = [text for text, name in self.authors.items() if name == author.me]
            applied = [text for text in self.after.content if text in written]
            if applied != written[: len(applied)]:
                values = author.me, written, self.after.me, applied
                return say(
                    "Node {} wrote {}, but node {} applied {}.", "El nodo {} escribió {}, pero el nodo {} aplicó {}.", *values
                )
        return None

    def check_numbered(self) -> Objection:
        for author, number, text in self.after.log:
            earlier = [one for one, name in self.authors.items() if name == author]
            first = self.first_numbers.setdefault(author, 0 if number == 0 else 1) if text in earlier else 0
            if text not in earlier or number != first + earlier.index(text):
                return say(
                    "Node {} keeps the entry {}, and node {} wrote {}.",
                    "El nodo {} guarda la entrada {}, y el nodo {} escribió {}.",
                    self.after.me,
                    [author, number, text],
                    author,
                    earlier,
                )
        return None

    def check_kept(self) -> Objection:
        lost = [text for text in self.before.content if text not in self.after.content]
        return say("Node {} has lost {}.", "El nodo {} ha perdido {}.", self.after.me, lost[0]) if lost else None

    def gaps(self) -> list[tuple[str, str]]:
        return [(node.me, text) for text in self.authors for node in self.nodes if text not in node.content]

    def check_purge_is_safe(self) -> Objection:
        logged = [text for _author, _number, text in self.after.log]
        for name, text in self.gaps():
            if text in self.after.content and text not in logged:
                return say(
                    "Node {} still lacks {}, which is not in the log of node {}.",
                    "Al nodo {} aún le falta {}, que no está en el registro del nodo {}.",
                    name,
                    text,
                    self.after.me,
                )
        return None

    def check_complete(self) -> Objection:
        gaps = self.gaps()
        return say("Node {} lacks {}.", "Al nodo {} le falta {}.", *gaps[0]) if gaps else None

    def check_purged(self) -> Objection:
        left = [(node.me, node.log) for node in self.nodes if node.log]
        return say("Node {} still keeps {}.", "El nodo {} aún guarda {}.", *left[0]) if left else None


run(TsaeCheck)
