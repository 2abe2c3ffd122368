"""Gives each test an empty cluster, under 'dynamokv test' or on a running simulator."""
import json, os, types, urllib.request
import pytest


def post(url, **body):
    request = urllib.request.Request(url, json.dumps(body).encode(), {"Content-Type": "application/json"})
    with urllib.request.urlopen(request) as response:
        return json.loads(response.read() or "null")


@pytest.fixture(scope="session")
def url():
    simulator = os.environ.get("DYNAMOKV_SIMULATOR", "http://localhost:8080")
    return os.environ.get("DYNAMOKV_URL") or post(f"{simulator}/api/v1/runs?preset=test")["base_url"]


@pytest.fixture
def cluster(url, request):
    if os.environ.get("DYNAMOKV_TEST", request.node.nodeid) != request.node.nodeid:
        pytest.skip("Another test is selected.")
    post(f"{url}/api/v1/control", action="begin_test", name=request.node.nodeid)
    return types.SimpleNamespace(url=url, post=lambda route, **body: post(f"{url}/api/v1/{route}", **body))
