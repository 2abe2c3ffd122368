// Gives each test an empty cluster, under 'dynamokv test' or on a running simulator.
// For a subtest with its own cluster and faults, await clusterTest inside a test.
import { hash } from "node:crypto";
import { relative } from "node:path";
import { test } from "node:test";

async function post(url, body = {}) {
  const headers = { "Content-Type": "application/json" };
  const response = await fetch(url, { method: "POST", headers, body: JSON.stringify(body) });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

// A name must fit on one line of 1,000 characters. The hash keeps it unique.
function shorten(part) {
  const start = part.slice(0, 150).replace(/[\p{Cc}\p{Cs}]/gu, " ");
  return start === part ? part : `${start}... ${hash("sha256", part).slice(0, 12)}`;
}

const { DYNAMOKV_URL, DYNAMOKV_TEST, DYNAMOKV_SIMULATOR = "http://localhost:8080" } = process.env;
const url = DYNAMOKV_URL ?? (await post(`${DYNAMOKV_SIMULATOR}/api/v1/runs?preset=test`)).base_url;
const control = (action, fields) => post(`${url}/api/v1/control`, { action, ...fields });

export const clusterTest = (title, body) => test(title, async t => {
  const name = [relative(import.meta.dirname, t.filePath), ...t.fullName.split(" > ")].map(shorten).join(" > ");
  if (!`${DYNAMOKV_TEST ?? name} > `.startsWith(`${name} > `)) return t.skip("Another test is selected.");
  await control("begin_test", { name });
  try {
    await body({ url, control, t });
  } finally {
    // Hooks run in the order in which they were added, so this one follows the test's own.
    t.after(() => control("end_test", { name }));
  }
});
