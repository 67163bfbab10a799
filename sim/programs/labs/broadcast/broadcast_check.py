"""The rules of the lab broadcast."""

from netsplit import SECOND
from netsplit_check import Check, Objection, run, say


class BroadcastCheck(Check):
    protocol = "my-broadcast"
    fields = {"delivered": "list"}

    def start(self) -> None:
        self.texts: dict[str, int] = {}  # the time of each broadcast

    def update(self) -> None:
        if self.command == "broadcast":
            self.texts[self.arguments["text"]] = self.now

    def check_once(self) -> Objection:
        for text in self.after.delivered:
            if str(text) not in self.texts:
                return say(
                    "Node {} delivers {}, which nobody broadcast.",
                    "El nodo {} entrega {}, que nadie difundió.",
                    self.after.me,
                    text,
                )
            if self.after.delivered.count(text) > 1:
                return say("Node {} delivers {} twice.", "El nodo {} entrega {} dos veces.", self.after.me, text)
        return None

    def check_kept(self) -> Objection:
        lost = [text for text in self.before.delivered if text not in self.after.delivered]
        return say("Node {} has forgotten {}.", "El nodo {} ha olvidado {}.", self.after.me, lost[0]) if lost else None

    def check_in_time(self) -> Objection:
        for text, time in self.texts.items():
            if text in self.after.delivered and text not in self.before.delivered and self.now - time > 2 * SECOND:
                values = self.after.me, text, (self.now - time) / SECOND
                return say("Node {} delivers {} after {:.3f} s.", "El nodo {} entrega {} al cabo de {:.3f} s.", *values)
        return None

    def check_complete(self) -> Objection:
        gaps = [(node.me, text) for text in self.texts for node in self.nodes if text not in node.delivered]
        return say("Node {} has not delivered {}.", "El nodo {} no ha entregado {}.", *gaps[0]) if gaps else None


run(BroadcastCheck)
