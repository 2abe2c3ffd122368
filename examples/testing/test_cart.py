"""Tests examples/cart.py with faults of its own choice. Start the simulator, and run pytest in this folder."""
from cart import Cart


def test_a_lost_response_is_not_confirmed(cluster):
    cart = Cart(cluster.url, "cart/cy")
    cluster.post("control", action="lose_write_response")

    assert not cart.add("milk")
    assert cart.flush()
    assert cart.items() == ["milk"]


def test_a_cart_survives_a_crash(cluster):
    cart = Cart(cluster.url, "cart/di")
    cluster.post("faults", crash={"node": "primary(cart/di)"})

    assert cart.add("milk")


def test_a_cart_expires(cluster):
    cart = Cart(cluster.url, "cart/ed", ttl_seconds=2 * 86_400)
    assert cart.add("milk")

    cluster.post("control", action="advance", seconds=86_400)
    assert cart.items() == ["milk"]
    cluster.post("control", action="advance", seconds=86_401)
    assert cart.items() == []
