"""A pytest fixture that gives each test its own cluster on a running simulator."""
import json, os, types, urllib.parse, urllib.request
import pytest

SIMULATOR = os.environ.get("DYNAMOKV_SIMULATOR", "http://localhost:8080")


def send(method, url, **body):
    data = json.dumps(body).encode() if body else None
    request = urllib.request.Request(url, data, {"Content-Type": "application/json"}, method=method)
    with urllib.request.urlopen(request) as response:
        return json.loads(response.read() or "null")


@pytest.fixture
def cluster():
    run = send("POST", f"{SIMULATOR}/api/v1/runs?preset=test")
    url = run["base_url"]
    yield types.SimpleNamespace(url=url, post=lambda route, **body: send("POST", f"{url}/api/v1/{route}", **body))
    send("DELETE", urllib.parse.urljoin(url, run["url"]))
