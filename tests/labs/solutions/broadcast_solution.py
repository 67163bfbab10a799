"""A solution of the lab broadcast."""

from netsplit import Node, command, field, run


class MyBroadcast(Node):
    name = "my-broadcast"
    delivered = field("list")
    commands = {"broadcast": command(text="text")}

    def start(self) -> None:
        self.delivered = self.saved.get("delivered", [])
        self.known: dict[str, set[str]] = {peer: set() for peer in self.others}
        self.every("500ms", "resend")

    def deliver(self, texts: list[str]) -> None:
        self.delivered += [text for text in texts if text not in self.delivered]
        self.save(delivered=self.delivered)

    def do_broadcast(self, text: str) -> None:
        self.deliver([text])

    def on_texts(self, peer: str, texts: list[str]) -> None:
        self.deliver(texts)
        self.on_ack(peer, texts)
        self.send(peer, "ack", texts=texts)

    def on_ack(self, peer: str, texts: list[str]) -> None:
        self.known[peer].update(texts)

    def timer_resend(self) -> None:
        for peer in self.others:
            if news := [text for text in self.delivered if text not in self.known[peer]]:
                self.send(peer, "texts", texts=news)


run(MyBroadcast)
