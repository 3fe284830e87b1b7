"""A small Multi-Paxos with three leaders in turn. The test puts the guide's lines in place of each RECIPE comment."""

import sys
from types import SimpleNamespace

from trace import join, trace

HIDES_VOTES = "hide-votes" in sys.argv


class Server:
    def __init__(self, addresses, me):
        self.promised, self.accepted, self.decided = (0, ""), {}, {}
        # RECIPE join
        # RECIPE "cluster"

    def on_p1a(self, msg):
        self.promised = msg.ballot
        reported = {} if HIDES_VOTES else dict(self.accepted)
        reply = SimpleNamespace(accepted=reported)
        # RECIPE votes =
        # RECIPE "p1b"
        return reply

    def on_p2a(self, msg):
        self.promised = msg.ballot
        self.accepted[msg.slot] = (msg.ballot, msg.value)
        # RECIPE "p2b"

    def on_decision(self, slot, value):
        self.decided[slot] = value
        # RECIPE "decide"


def lead(ballot, promisers, voters):
    replies = [server.on_p1a(SimpleNamespace(ballot=ballot)) for server in promisers]
    for slot in (1, 2):
        votes = [reply.accepted[slot] for reply in replies if slot in reply.accepted]
        value = max(votes)[1] if votes else f"{ballot[1]} {slot}"
        for server in voters:
            server.on_p2a(SimpleNamespace(ballot=ballot, slot=slot, value=value))
        if len(voters) > 1:
            voters[0].on_decision(slot, value)


addresses = ["ann", "bo", "cy"]
ann, bo, cy = (Server(addresses, me) for me in addresses)
lead((1, "ann"), [ann, bo], [ann])
lead((1, "bo"), [bo, cy], [bo])
lead((1, "cy"), [ann, bo], [cy, ann])
