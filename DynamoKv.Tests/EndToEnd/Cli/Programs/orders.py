"""Records orders and checks the total. The argument names a bug to plant, or is "correct"."""
import http.client
import json
import os
import sys
import urllib.parse

BUG = sys.argv[1]
BASE = urllib.parse.urlsplit(os.environ["DYNAMOKV_URL"])


def send(method, path, body=None):
    """Returns the status, the context and the body. The status is None if the connection closes."""
    connection = http.client.HTTPConnection(BASE.netloc)
    try:
        connection.request(
            method, f"{BASE.path}/api/v1/{path}", body and json.dumps(body), {"Content-Type": "application/json"})
        response = connection.getresponse()
        return response.status, response.headers["X-Dynamo-Context"], json.load(response)
    except ConnectionError:
        if BUG == "closed-connection":
            raise
        return None, None, None
    finally:
        connection.close()


def read():
    status = None
    while status not in (200, 300, 404):
        status, context, body = send("GET", "data/orders")
    siblings = [] if status == 404 else [json.loads(sibling["value"]) for sibling in body["siblings"]]
    if BUG == "first-sibling":
        siblings = siblings[:1]
    merged = []
    for sibling in siblings:
        merged += [order for order in sibling if order not in merged] if merged else sibling
    return merged, context


def record(order):
    """Returns whether the order was recorded."""
    while True:
        orders, context = read()
        if order not in orders or BUG == "double-count":
            orders.append(order)
        if send("PUT", "data/orders", {"value": json.dumps(orders), "context": context})[0] == 200:
            return True
        if BUG == "unknown-outcome":
            return False


recorded = [order for order in ("milk", "eggs", "bread") if record(order)]
assert send("POST", "control", {"action": "settle"})[0] == 200
stored, _ = read()
assert len(stored) == len(set(stored)), f"an order counts twice in {stored}"
assert set(recorded) <= set(stored), f"an order is missing from {stored}"
assert set(stored) <= set(recorded), f"a failed order is in {stored}"
