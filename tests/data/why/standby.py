from netsplit import Node, run, param, field, mark


class Standby(Node):
    name = "standby"
    about = "The first node is active. The second takes over if the third, a witness, agrees."
    timeout = param("duration", "3s", "silence until the standby asks the witness")
    active = field("flag")
    marks = {
        "takes_over": mark("{node} takes over", because="the witness agrees"),
        "asks": mark("{node} asks the witness", because="the active node is silent"),
        "vetoes": mark(
            "{node} vetoes the takeover by {peer}", because="it still hears the active node", peer="node", withholds="peer.active"
        ),
    }

    def start(self):
        self.heard = self.now
        self.asked = False
        self.vetoed = False
        self.active = self.me == self.nodes[0]
        self.every("1s", "tick")

    def timer_tick(self):
        if self.active:
            self.send(self.others, "beat")
        elif self.me == self.nodes[1] and self.now - self.heard > self.timeout:
            if not self.asked:
                self.missing(self.nodes[0], self.heard)
                self.mark("asks")
                self.asked = True
            self.send(self.nodes[2], "may_i")

    def on_beat(self, peer):
        self.heard = self.now

    def on_may_i(self, peer):
        if self.now - self.heard > self.timeout:
            self.send(peer, "yes")
        elif not self.vetoed:
            self.vetoed = True
            self.mark("vetoes", peer=peer)

    def on_yes(self, peer):
        if not self.active:
            self.active = True
            self.mark("takes_over")


run(Standby)
