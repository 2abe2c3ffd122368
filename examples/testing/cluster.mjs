// Gives each test an empty cluster, under 'dynamokv test' or on a running simulator.
import { test } from "node:test";

async function post(url, body = {}) {
  const headers = { "Content-Type": "application/json" };
  const response = await fetch(url, { method: "POST", headers, body: JSON.stringify(body) });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

const { DYNAMOKV_URL, DYNAMOKV_TEST, DYNAMOKV_SIMULATOR = "http://localhost:8080" } = process.env;
const url = DYNAMOKV_URL ?? (await post(`${DYNAMOKV_SIMULATOR}/api/v1/runs?preset=test`)).base_url;
const control = (action, fields) => post(`${url}/api/v1/control`, { action, ...fields });

export const clusterTest = (name, body) => test(name, { skip: (DYNAMOKV_TEST ?? name) !== name }, async () => {
  await control("begin_test", { name });
  await body({ url, control });
});
