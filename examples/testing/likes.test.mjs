// Tests a list of likes under faults. See docs/build/testing-your-code.md.
//
//     dynamokv test -- node --test likes.test.mjs          # Passes.
//     BUG=1 dynamokv test -- node --test likes.test.mjs    # Fails, because it reads only the first sibling.
import assert from "node:assert/strict";
import { clusterTest } from "./cluster.mjs";

const headers = { "Content-Type": "application/json", Prefer: "return=minimal" };

async function read(url) {
  const response = await fetch(`${url}/api/v1/data/likes`, { headers });
  if (![200, 300, 404].includes(response.status)) throw new Error(`The read failed with status ${response.status}.`);
  const context = response.headers.get("X-Dynamo-Context");
  if (!context) throw new Error("The response has no context. Check the address and the proxy.");
  if (response.status === 404) return { users: new Set(), context };
  const isOnlyValue = response.headers.has("Preference-Applied");
  const siblings = isOnlyValue ? [{ value: await response.text() }] : (await response.json()).siblings;
  if (!siblings?.length) throw new Error("The response has no siblings. A proxy may hide Preference-Applied.");
  const live = siblings.filter(sibling => !sibling.deleted);
  const users = live.slice(0, process.env.BUG ? 1 : undefined).flatMap(sibling => JSON.parse(sibling.value));
  return { users: new Set(users), context };
}

// Returns true if the like was stored, or false if its outcome is unknown.
async function like(url, user) {
  try {
    const { users, context } = await read(url);
    const body = JSON.stringify({ value: JSON.stringify([...users.add(user)]), context });
    return (await fetch(`${url}/api/v1/data/likes`, { method: "PUT", headers, body })).ok;
  } catch {
    return false;
  }
}

clusterTest("a repeated like counts once", async ({ url, control }) => {
  assert.ok(await like(url, "ann"));
  await control("start_faults");
  await like(url, "ann");
  await control("settle");

  assert.deepEqual([...(await read(url)).users], ["ann"]);
});

clusterTest("concurrent likes survive", async ({ url, control }) => {
  const names = ["ann", "bob"];
  await control("start_faults");
  const confirmed = await Promise.all(names.map(name => like(`${url}/as/${name}`, name)));
  await control("settle");

  const { users } = await read(url);
  assert.deepEqual(names.filter((name, index) => confirmed[index] && !users.has(name)), [], "A like is lost.");
});
