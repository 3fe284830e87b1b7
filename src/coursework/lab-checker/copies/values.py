import dataclasses
import threading

from trace import trace


@dataclasses.dataclass
class Command:
    key: str
    text: str = dataclasses.field(repr=False)


class Put:
    def __init__(self, key):
        self.key = key
        self.lock = threading.Lock()


class Get(Put):
    pass


class Terse:
    __slots__ = ("__text",)

    def __init__(self, text):
        self.__text = text

    def __str__(self):
        return "terse"


class Ballot:
    def __init__(self, round, peer):
        self.round, self.peer = round, peer


def ring(text):
    items = [text]
    items.append(items)
    return items


def pair(name, a, b):
    trace(0, "cluster", cluster=name, peers=2)
    trace(0, "decide", cluster=name, seq=0, value=a)
    trace(1, "decide", cluster=name, seq=0, value=b)


pair("differ: field that is not printed", Command("k", "a"), Command("k", "b"))
pair("differ: deep", {"a": [{Terse("a")}]}, {"a": [{Terse("b")}]})
pair("differ: long", Command("x" * 500, "a"), Command("x" * 500, "b"))
pair("differ: type", Put("k"), Get("k"))
pair("differ: keys that print alike", {1: "a", "1": "c"}, {1: "b", "1": "c"})
pair("differ: tuple keys", {(1, 2): float("nan")}, {(1, 3): float("nan")})
pair("differ: cycle", ring("a"), ring("b"))
pair("same: object without repr", Put("k"), Put("k"))
pair("same: set", {0, 8}, {8, 0})
pair("same: after JSON", {1: (2, 3)}, {"1": [2, 3]})

trace(0, "promise", cluster="vote", ballot=Ballot(1, 2), vote={"ballot": (0, None), "value": None})
trace(0, "accepted", cluster="vote", ballot=Ballot(1, 2), value=Put("k"))
trace(0, "promise", cluster="vote", ballot=Ballot(2, 1), vote={"ballot": Ballot(1, 2), "value": Put("k")})
