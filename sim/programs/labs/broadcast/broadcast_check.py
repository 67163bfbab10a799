"""The rules of the lab broadcast."""

from netsplit_check import Check, Objection, run, say


class BroadcastCheck(Check):
    protocol = "my-broadcast"
    fields = {"delivered": "list"}

    def start(self) -> None:
        self.texts: list[str] = []

    def update(self) -> None:
        if self.command == "broadcast":
            self.texts.append(self.arguments["text"])

    def check_once(self) -> Objection:
        for text in self.after.delivered:
            if text not in self.texts:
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

    def check_complete(self) -> Objection:
        gaps = [(node.me, text) for text in self.texts for node in self.nodes if text not in node.delivered]
        return say("Node {} has not delivered {}.", "El nodo {} no ha entregado {}.", *gaps[0]) if gaps else None


run(BroadcastCheck)
