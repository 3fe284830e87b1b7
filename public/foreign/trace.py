"""Logs what a Paxos peer does, one JSON object per line, for Paxoscope to check and draw.

Copy this file next to your own. When you create a peer, name its cluster with anything that all
its peers share:

    from trace import join, trace

    peer = join(addresses, me, len(addresses))

Then log each event while you hold the handler's lock, so that a peer's lines are in order:

    trace(peer, "promise", from_=me, to=sender, seq=seq, ballot=ballot,
          vote={"ballot": accepted_ballot, "value": accepted_value})  # None if it has accepted nothing

Kinds: prepare, promise, accept and accepted (with "value"), reject, decide (only "seq" and "value": the value that you
stored, as your application will read it), and forget (only "seq": you deleted that instance).
In Multi-Paxos, log p1b (with a list of "votes", each with its "slot") and p2b (with "slot") in place of promise and accepted.
Joining declares every peer an acceptor. If only some are, follow it with a "cluster" line that lists the "acceptors".
Each run overwrites paxos.jsonl. Set PAXOS_TRACE to use another file; each process needs its own.
"""

import collections
import collections.abc
import enum
import hashlib
import inspect
import json
import math
import os
import pathlib
import threading
import time
import traceback
import uuid

Peer = collections.namedtuple("Peer", "cluster me")

_lock = threading.Lock()
_file = None
# For each cluster name, the test that last used it and the number of tests that have.
_tests = {}
_uses = collections.Counter()


def join(cluster, me, peers):
    """Declares a peer. Its cluster id keeps the lines of different tests apart."""
    cluster = str(cluster)
    callers = (frame.name for frame in traceback.extract_stack() if frame.name.startswith("test"))
    test = os.environ.get("PYTEST_CURRENT_TEST", "").rpartition(" (")[0] or next(callers, None)
    with _lock:
        if test is not None and _tests.get(cluster) != test:
            _tests[cluster] = test
            _uses[cluster] += 1
        peer = Peer(f"{cluster}#{_uses[cluster]}" if _uses[cluster] > 1 else cluster, me)
    trace(peer, "cluster", peers=peers, acceptors=peers, test=test)
    return peer


def trace(peer, kind, **fields):
    """Writes one line. The peer is the result of join, or just a number or name. Write `from` as `from_`."""
    global _file
    line = {"peer": peer.me, "cluster": peer.cluster} if isinstance(peer, Peer) else {"peer": peer}
    line.update((name.rstrip("_"), _shorten(name, value)) for name, value in fields.items())
    with _lock:
        if _file is None:
            _file = open(os.environ.get("PAXOS_TRACE", "paxos.jsonl"), "w")
        _file.write(json.dumps({"time": time.time_ns() // 1000, "kind": kind, **line}, default=str) + "\n")
        _file.flush()


def _shorten(name, value):
    """Shortens a long value to a prefix and a hash, also inside votes."""
    if name == "value":
        plain = _plain(value, ())
        text = plain if isinstance(plain, str) else json.dumps(plain, sort_keys=True)
        if len(text) <= 200:
            return plain
        return f"{text[:24]}...#{hashlib.sha256(text.encode(errors='surrogatepass')).hexdigest()[:16]}"
    if isinstance(value, dict):
        return {key: _shorten(key, part) for key, part in value.items()}
    if isinstance(value, (list, tuple)):
        return [_shorten(name, part) for part in value]
    if type(value).__str__ is object.__str__ and type(value).__repr__ is object.__repr__:
        return _shorten(name, _attributes(value))  # it would print as its address
    return value


def _plain(value, path):
    """Converts a value to JSON's types. Objects are read field by field, because str may leave some out."""
    if isinstance(value, float) and not math.isfinite(value):
        return str(value)
    if value is None or isinstance(value, (str, int, float)):
        return value
    if isinstance(value, (bytes, bytearray)):
        return repr(bytes(value))
    if isinstance(value, (enum.Enum, pathlib.PurePath, uuid.UUID, type)):
        return str(value)
    if id(value) in path:
        return "(cycle)"
    path += (id(value),)
    if isinstance(value, collections.abc.Mapping):
        texts = [json.dumps(_plain(key, path), sort_keys=True) for key in value]
        # As after a trip through JSON, 1 and "1" are the same key, unless the dictionary has both.
        keys = [key if isinstance(key, str) else text for key, text in zip(value, texts)]
        keys = keys if len(set(keys)) == len(keys) else texts
        return {key: _plain(part, path) for key, part in zip(keys, value.values())}
    if isinstance(value, collections.abc.Set):
        return sorted((_plain(part, path) for part in value), key=lambda part: json.dumps(part, sort_keys=True))
    if isinstance(value, (list, tuple, collections.deque)):
        return [_plain(part, path) for part in value]
    if hasattr(value, "tolist"):  # arrays print only their ends
        return _plain(value.tolist(), path)
    if inspect.isroutine(value) or type(value).__module__ in ("_thread", "threading", "asyncio.locks"):
        return None  # functions and locks are not data
    attributes = _attributes(value)
    if attributes or type(value).__repr__ is object.__repr__:
        return {type(value).__name__: _plain(attributes, path)}
    return repr(value)


def _attributes(value):
    slots = [
        name
        for kind in reversed(type(value).__mro__)
        for name, member in vars(kind).items()
        if inspect.ismemberdescriptor(member) and not name.startswith("__") and hasattr(value, name)
    ]
    return {**{name: getattr(value, name) for name in slots}, **getattr(value, "__dict__", {})}
