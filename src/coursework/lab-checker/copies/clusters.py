from trace import join, trace


def decide(letter, previous):
    peer = [join(["a", "b", "c"], me, 3) for me in range(3)][-1]
    value = "x" * 1000000 + letter
    trace(peer, "decide", seq=0, value=value)
    trace(peer, "promise", seq=0, ballot=2, vote={"ballot": 1, "value": value})
    if previous:
        trace(previous, "crash")
    return peer


def test_one():
    return decide("a", None)


def test_two(previous):
    decide("b", previous)


test_two(test_one())
