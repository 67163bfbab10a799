"""The steps are in the task: netsplit lab broadcast"""

from netsplit import Node, command, field, run


class MyBroadcast(Node):
    name = "my-broadcast"
    delivered = field("list")
    commands = {"broadcast": command(text="text")}

    def start(self) -> None:
        """Step 5"""
        self.every("500ms", "resend")

    def do_broadcast(self, text: str) -> None:
        """Step 1"""

    def on_texts(self, peer: str, texts: list[str]) -> None:
        """Steps 1, 2"""

    def on_ack(self, peer: str, texts: list[str]) -> None:
        """Step 2"""

    def timer_resend(self) -> None:
        """Steps 2, 3, 4"""


run(MyBroadcast)
