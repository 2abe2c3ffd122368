"""Gives each test an empty cluster, under 'dynamokv test' or on a running simulator.

For a subtest with its own cluster and faults, use 'with cluster.subtest(title):' inside a test.
"""
import contextlib, hashlib, json, os, types, urllib.request
import pytest


def post(url, **body):
    request = urllib.request.Request(url, json.dumps(body).encode(), {"Content-Type": "application/json"})
    with urllib.request.urlopen(request) as response:
        return json.loads(response.read() or "null")


def shorten(part):
    """A name must fit on one line of 1,000 characters. The hash keeps it unique."""
    start = "".join(character if character.isprintable() else " " for character in part[:200])
    return part if start == part else f"{start}... {hashlib.sha256(ascii(part).encode()).hexdigest()[:12]}"


@contextlib.contextmanager
def begin(url, name):
    post(f"{url}/api/v1/control", action="begin_test", name=name)
    try:
        yield types.SimpleNamespace(
            url=url,
            post=lambda route, **body: post(f"{url}/api/v1/{route}", **body),
            subtest=lambda title: begin(url, f"{name} > {shorten(str(title))}"))
    finally:
        post(f"{url}/api/v1/control", action="end_test", name=name)


@pytest.fixture(scope="session")
def url():
    simulator = os.environ.get("DYNAMOKV_SIMULATOR", "http://localhost:8080")
    return os.environ.get("DYNAMOKV_URL") or post(f"{simulator}/api/v1/runs?preset=test")["base_url"]


@pytest.fixture
def cluster(url, request):
    name = shorten(request.node.nodeid)
    if not f"{os.environ.get('DYNAMOKV_TEST', name)} > ".startswith(f"{name} > "):
        pytest.skip("Another test is selected.")
    with begin(url, name) as test:
        yield test
