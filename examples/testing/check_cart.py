"""Checks examples/cart.py under faults. See docs/build/testing-your-code.md.

    dynamokv test -- python3 examples/testing/check_cart.py          # Passes.
    dynamokv test -- python3 examples/testing/check_cart.py --bug    # Fails.
"""
import argparse
import concurrent.futures
import http.client
import json
import os
import pathlib
import sys
import urllib.request

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
from cart import Cart

URL = os.environ.get("DYNAMOKV_URL") or sys.exit("DYNAMOKV_URL is not set. Run this program with 'dynamokv test'.")


def control(action):
    body = json.dumps({"action": action}).encode()
    request = urllib.request.Request(f"{URL}/api/v1/control", body, {"Content-Type": "application/json"})
    urllib.request.urlopen(request).close()


def is_accepted(change, item, has_bug):
    """Makes a change, and returns False if it will never take effect."""
    try:
        is_confirmed = change(item)
    except (OSError, http.client.HTTPException, RuntimeError):
        return False
    if has_bug:
        return is_confirmed  # Mistakes an unknown outcome for a failure.
    return True  # An unconfirmed change takes effect by the next successful flush.


def read_items():
    return Cart(URL, "cart/ann").items()


def main(has_bug):
    cart = Cart(URL, "cart/ann")
    assert cart.add("ham")
    control("start_faults")

    expected = {"ham"}
    for item in ("milk", "eggs"):
        if is_accepted(cart.add, item, has_bug):
            expected.add(item)
    if is_accepted(cart.remove, "ham", has_bug):
        expected.remove("ham")

    control("settle")
    assert cart.flush()

    # This process remembers its own changes, so only another process can show what the cluster stores.
    with concurrent.futures.ProcessPoolExecutor(1) as other_process:
        items = other_process.submit(read_items).result()
    assert items == sorted(expected), f"The cart has {items}, not {sorted(expected)}."


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Checks examples/cart.py under faults.")
    parser.add_argument("--bug", action="store_true", help="mistake an unknown outcome for a failure")
    main(parser.parse_args().bug)
