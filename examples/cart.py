"""A shopping cart that shares its format with SharedSet. See docs/build/other-languages.md."""
import base64
import contextlib
import http.client
import io
import json
import os
import secrets
import threading
import time
import urllib.error
import urllib.parse
import urllib.request

MAX_REMEMBERED_CARTS = 10_000

# A reaped tombstone leaves no trace, so a cart that no read has found for this long counts as deleted.
MAX_STALENESS_SECONDS = 600


class Cart:
    """An observed-remove set. Instances are cheap, and threads can share them.

    A change returns True if it was stored, or False if its outcome is unknown.
    A change that raises an exception was not applied.
    With ttl_seconds, the cart expires that long after each change. Otherwise, a change keeps the expiry.
    """

    def __init__(self, node, key, token=None, ttl_seconds=None):
        self.url = f"{node.rstrip('/')}/api/v1/data/{urllib.parse.quote(key, safe='')}"
        self.headers = {"Content-Type": "application/json", "Prefer": "return=minimal"}
        if token:
            self.headers["Authorization"] = f"Bearer {token}"
        self.ttl_seconds = ttl_seconds

    def items(self):
        with _lock_memory(self.url) as memory:
            self._read(memory)
            return sorted({item for item, _, _ in memory.state.adds})

    def add(self, item):
        _require_string(item)
        with _lock_memory(self.url) as memory:
            context = self._read(memory)
            return self._write(memory, context, memory.state.add(item, memory.actor))

    def remove(self, item):
        _require_string(item)
        with _lock_memory(self.url) as memory:
            context = self._read(memory)
            return self._write(memory, context, memory.state.remove(item))

    def flush(self):
        """Writes this process's unconfirmed changes again. If this raises, they stay unconfirmed."""
        with _lock_memory(self.url) as memory:
            if not memory.is_unconfirmed:
                return True
            context = self._read(memory)
            return self._write(memory, context, memory.state)

    def _read(self, memory):
        status, headers, body = self._send("GET")
        context = headers["X-Dynamo-Context"]
        # 300 means siblings. A 404 also has a context, unless it came from a proxy.
        if status not in (200, 300, 404) or context is None:
            raise RuntimeError(f"The read failed with status {status}: {body!r}")
        live = [] if status == 404 else _read_live_siblings(headers, body)
        stored = _Set()
        for sibling in live:
            stored = stored.merge(_Set.from_json(sibling["value"]))
        expiries = [sibling.get("expires_at") for sibling in live]
        expires_at = None if None in expiries else max(expiries, default=None)
        memory.observe(stored, _decode_versions(context), expires_at)
        return context

    def _write(self, memory, context, state):
        ttl_seconds = memory.ttl_seconds if self.ttl_seconds is None else self.ttl_seconds
        query = {}
        if ttl_seconds is not None:
            query["ttl_seconds"] = ttl_seconds
        elif memory.expires_at is not None:  # A write does not inherit the expiry.
            query["expires_at_ms"] = round(memory.expires_at * 1000)
        data = json.dumps({"value": state.to_json(), "context": context}).encode()
        earlier = memory.state, memory.ttl_seconds, memory.is_unconfirmed
        # Unless the server rejects the write, a replica may have it, even after a 503, a 504 or an interrupt.
        memory.state, memory.ttl_seconds, memory.is_unconfirmed = state, ttl_seconds, True
        try:
            status, headers, body = self._send("PUT", data, query)
        except (OSError, http.client.HTTPException):  # A timeout or a lost connection.
            return False
        if status in (400, 401, 403, 409, 413):
            memory.state, memory.ttl_seconds, memory.is_unconfirmed = earlier
            raise RuntimeError(f"The write was rejected with status {status}: {body!r}")
        if status == 200:
            memory.confirm(headers["X-Dynamo-Dot"] or json.loads(body)["dot"])
        return status == 200

    def _send(self, method, data=None, query=None):
        url = f"{self.url}?{urllib.parse.urlencode(query)}" if query else self.url
        request = urllib.request.Request(url, data, self.headers, method=method)
        try:
            response = urllib.request.urlopen(request, timeout=10)
        except urllib.error.HTTPError as error:  # urllib also raises this for 300 and 404.
            response = error
        with response:
            return response.status, response.headers, response.read()


def _read_live_siblings(headers, body):
    if "Preference-Applied" in headers:  # The body is the only value.
        expiry = headers["X-Dynamo-Expires-At"]
        return [{"value": body, "expires_at": expiry and float(expiry)}]
    match json.loads(body):
        case {"siblings": [_, *_] as siblings}:
            return [sibling for sibling in siblings if not sibling["deleted"]]
    raise RuntimeError("The response has no siblings. A proxy may hide Preference-Applied.")


def _require_string(item):
    if not isinstance(item, str):  # JSON would turn it into a string, which is a different item.
        raise TypeError(f"An item must be a string, not {type(item).__name__}. Use str(item).")
    item.encode()  # Raises an error for an unpaired surrogate, which SharedSet could not read.


class _Set:
    """The immutable state of a cart."""

    def __init__(self, seen=(), adds=()):
        self.seen = dict(seen)  # The number of each actor's latest add.
        self.adds = frozenset(adds)  # The (item, actor, number) of each add that was not removed.

    def add(self, item, actor):
        number = self.seen.get(actor, 0) + 1
        return _Set({**self.seen, actor: number}, self.remove(item).adds | {(item, actor, number)})

    def remove(self, item):
        return _Set(self.seen, (add for add in self.adds if add[0] != item))

    def merge(self, other):
        # If one side has seen an add but no longer has it, that side removed it.
        adds = ((self.adds & other.adds)
                | {(i, a, n) for i, a, n in self.adds if n > other.seen.get(a, 0)}
                | {(i, a, n) for i, a, n in other.adds if n > self.seen.get(a, 0)})
        return _Set(_join(self.seen, other.seen), adds)

    @staticmethod
    def from_json(text):
        state = json.loads(text)
        if (not isinstance(state, dict) or state.get("type") != "or-set/1"
                or state.keys() != {"type", "seen", "elements"}):
            raise ValueError("The key contains something other than a set.")
        seen = {actor: int(number) for actor, number in state["seen"].items()}
        adds = {(item, actor, int(number))
                for item, dots in state["elements"].items() for actor, number in dots.items()}
        return _Set(seen, adds)

    def to_json(self):
        elements = {}
        for item, actor, number in self.adds:
            elements.setdefault(item, {})[actor] = str(number)
        seen = {actor: str(number) for actor, number in self.seen.items()}
        return json.dumps({"type": "or-set/1", "seen": seen, "elements": elements}, ensure_ascii=False)


class _Memory:
    """Everything that one actor has read or may have written since the cart was last deleted."""

    def __init__(self):
        self.lock = threading.Lock()
        self.users = 0  # The threads that hold or await the lock.
        self._reset()

    def _reset(self):
        # An actor that outlived its state would number its adds from 1 again, and merges would drop them.
        self.actor, self.state = secrets.token_hex(12), _Set()
        self.versions, self.last_seen = {}, time.monotonic()
        self.is_unconfirmed = False
        self.expires_at = None
        self.ttl_seconds = None  # The TTL of this process's last write, until a read reports its expiry.

    def observe(self, stored, versions, expires_at):
        """Merges the result of a read, or starts again if the result shows that the cart was deleted."""
        is_current = _dominates(versions, self.versions)
        if not self.state.seen or self.state.seen.keys() & stored.seen.keys():
            self.last_seen = time.monotonic()
        elif not self.is_unconfirmed and (is_current or time.monotonic() - self.last_seen > MAX_STALENESS_SECONDS):
            # The cart's actors are gone, and not because a replica missed their writes.
            self._reset()
        is_older = _dominates(self.versions, versions) and versions != self.versions
        if not is_older:
            self.expires_at = expires_at
            if not self.is_unconfirmed:
                self.ttl_seconds = None
        self.versions = _join(self.versions, versions)
        self.state = self.state.merge(stored)

    def confirm(self, dot):
        writer, counter = dot.rsplit(":", 1)
        self.versions = _join(self.versions, {writer: int(counter)})
        self.is_unconfirmed, self.last_seen = False, time.monotonic()


# Each process ID has its own lock and memories, so a forked child never uses its parent's actors or locks.
_processes = {}


@contextlib.contextmanager
def _lock_memory(url):
    """Gives one thread at a time the memory that this process has of a cart."""
    lock, memories = _processes.setdefault(os.getpid(), (threading.Lock(), {}))
    with lock:
        memory = memories[url] = memories.pop(url, None) or _Memory()  # The least recently used comes first.
        memory.users += 1
        if len(memories) > MAX_REMEMBERED_CARTS:
            idle = (other for other, kept in memories.items() if not kept.users and not kept.is_unconfirmed)
            memories.pop(next(idle, None), None)
    try:
        with memory.lock:
            yield memory
    finally:
        with lock:
            memory.users -= 1


def _join(left, right):
    return {name: max(left.get(name, 0), right.get(name, 0)) for name in {**left, **right}}


def _dominates(left, right):
    return all(left.get(name, 0) >= number for name, number in right.items())


def _decode_versions(context):
    """Returns the version vector in a context. A 404 has no other sign of how recent its delete is."""
    data = io.BytesIO(base64.urlsafe_b64decode(context + "=="))

    def read_number():
        byte = data.read(1)[0]
        return byte if byte < 128 else byte - 128 + 128 * read_number()

    def read_name():
        return data.read(read_number()).decode()

    if read_number() != 1:
        raise RuntimeError("The context has an unknown format. Use the cart.py of the server's release.")
    read_name()  # The fastest replica.
    entries, has_times = divmod(read_number(), 2)
    versions = {}
    for _ in range(entries):
        writer = f"{read_name()}/{read_number()}"  # A node and its incarnation, as in a dot.
        versions[writer] = read_number()
        if has_times:
            read_number()
    return versions
