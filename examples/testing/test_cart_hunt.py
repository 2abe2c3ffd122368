"""Tests examples/cart.py under random faults: dynamokv test -- pytest -q test_cart_hunt.py"""
import contextlib
import http.client

from cart import Cart


def try_change(change, item):
    """Returns True if the change was confirmed. Any request can fail between start_faults and settle."""
    with contextlib.suppress(OSError, http.client.HTTPException, RuntimeError):
        return change(item)
    return False


def read_items(cluster, key):
    """Reads as a new user, because a Cart remembers the changes that were made at its own address."""
    return Cart(f"{cluster.url}/as/reader", key).items()


def test_confirmed_items_survive(cluster):
    cart = Cart(cluster.url, "cart/ann")
    cluster.post("control", action="start_faults")
    confirmed = {item for item in ("milk", "eggs") if try_change(cart.add, item)}
    cluster.post("control", action="settle")

    assert confirmed <= set(read_items(cluster, "cart/ann"))


def test_a_removed_item_stays_removed(cluster):
    cart = Cart(cluster.url, "cart/bob")
    assert cart.add("ham")
    cluster.post("control", action="start_faults")
    is_removed = try_change(cart.remove, "ham")
    cluster.post("control", action="settle")

    assert not is_removed or read_items(cluster, "cart/bob") == []
