"""A solution of the lab broadcast that is driven by ticks. A peer confirms a prefix of the sender's list."""

from netsplit import MILLISECOND, Node, command, field, run

PAUSE = 700 * MILLISECOND


class MyBroadcast(Node):
    name = "my-broadcast"
    delivered = field("list")
    commands = {"broadcast": command(text="text")}

    def start(self):
        self.delivered = self.saved.get("delivered", [])
        self.confirmed = dict.fromkeys(self.others, 0)
        self.due = dict.fromkeys(self.others, 0)
        self.owed = {}
        self.every("50ms", "tick")

    def do_broadcast(self, text):
        self.delivered.append(text)
        self.save(delivered=self.delivered)

    def on_suffix(self, peer, texts, length):
        self.delivered += [text for text in texts if text not in self.delivered]
        self.save(delivered=self.delivered)
        self.owed[peer] = length

    def on_have(self, peer, length):
        self.confirmed[peer] = max(self.confirmed[peer], length)

    def timer_tick(self):
        for peer in self.others:
            if peer in self.owed:
                self.send(peer, "have", length=self.owed.pop(peer))
            if self.confirmed[peer] < len(self.delivered) and self.now >= self.due[peer]:
                self.due[peer] = self.now + PAUSE
                self.send(peer, "suffix", texts=self.delivered[self.confirmed[peer] :], length=len(self.delivered))


run(MyBroadcast)
