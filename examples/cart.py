"""A shopping cart that shares its format with SharedSet. See docs/build/other-languages.md."""
import http.client
import json
import secrets
import urllib.error
import urllib.parse
import urllib.request


class Cart:
    """An observed-remove set. Use each instance from one thread.

    A change returns True if it was stored, or False if its outcome is unknown.
    A change that raises an exception was not applied.
    """

    def __init__(self, node, key, token=None):
        self.url = f"{node.rstrip('/')}/api/v1/data/{urllib.parse.quote(key, safe='')}"
        self.headers = {"Content-Type": "application/json"}
        if token:
            self.headers["Authorization"] = f"Bearer {token}"
        self.actor = secrets.token_hex(12)
        self.seen = {}  # The number of each actor's latest add.
        self.adds = set()  # The (item, actor, number) of each add that was not removed.

    def items(self):
        self._read()
        return sorted({item for item, _, _ in self.adds})

    def add(self, item):
        context = self._read()
        number = self.seen.get(self.actor, 0) + 1
        adds = self._without(item) | {(item, self.actor, number)}
        return self._write(context, {**self.seen, self.actor: number}, adds)

    def remove(self, item):
        context = self._read()
        return self._write(context, self.seen, self._without(item))

    def flush(self):
        """Writes unconfirmed changes again. If this raises, they stay unconfirmed."""
        context = self._read()
        return self._write(context, self.seen, self.adds)

    def _without(self, item):
        if not isinstance(item, str):  # JSON would turn it into a string, which is a different item.
            raise TypeError(f"An item must be a string, not {type(item).__name__}. Use str(item).")
        return {add for add in self.adds if add[0] != item}

    def _read(self):
        status, context, body = self._send("GET")
        # 300 means siblings. A 404 also has a context, unless it came from a proxy.
        if status not in (200, 300, 404) or context is None:
            raise RuntimeError(f"The read failed with status {status}: {body!r}")
        if status != 404:
            for sibling in json.loads(body)["siblings"]:
                if not sibling["deleted"]:  # A tombstone has no value.
                    self._merge(json.loads(sibling["value"]))
        return context

    def _merge(self, state):
        if (not isinstance(state, dict) or state.get("type") != "or-set/1"
                or state.keys() != {"type", "seen", "elements"}):
            raise ValueError("The key contains something other than a set.")
        seen = {actor: int(number) for actor, number in state["seen"].items()}
        adds = {(item, actor, int(number))
                for item, dots in state["elements"].items() for actor, number in dots.items()}
        # If one side has seen an add but no longer has it, that side removed it.
        self.adds = ((self.adds & adds)
                     | {(i, a, n) for i, a, n in self.adds if n > seen.get(a, 0)}
                     | {(i, a, n) for i, a, n in adds if n > self.seen.get(a, 0)})
        for actor, number in seen.items():
            self.seen[actor] = max(number, self.seen.get(actor, 0))

    def _write(self, context, seen, adds):
        elements = {}
        for item, actor, number in adds:
            elements.setdefault(item, {})[actor] = str(number)
        state = {"type": "or-set/1", "seen": {a: str(n) for a, n in seen.items()}, "elements": elements}
        request = {"value": json.dumps(state, ensure_ascii=False), "context": context}
        try:
            status, _, body = self._send("PUT", json.dumps(request).encode())
        except (OSError, http.client.HTTPException):  # A timeout or a lost connection.
            status = None
        if status in (400, 401, 403, 409, 413):
            raise RuntimeError(f"The write was rejected with status {status}: {body!r}")
        # Even after a 503 or 504, a replica may have the write, so keep the change.
        self.seen, self.adds = seen, adds
        return status == 200

    def _send(self, method, data=None):
        request = urllib.request.Request(self.url, data, self.headers, method=method)
        try:
            response = urllib.request.urlopen(request, timeout=10)
        except urllib.error.HTTPError as error:  # urllib also raises this for 300 and 404.
            response = error
        with response:
            return response.status, response.headers["X-Dynamo-Context"], response.read()
