// Has the emulator send one event to a webhook on loopback, and prints its signature and its body.
import { once } from "node:events";
import { createServer } from "node:http";
import { createEmulator } from "emulate";

async function listening(server) {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return server.address().port;
}

const webhook = createServer(async (request, response) => {
  const chunks = [];
  for await (const chunk of request) chunks.push(chunk);
  console.log(request.headers["stripe-signature"]);
  console.log(Buffer.concat(chunks).toString("base64"));
  response.end();
});
const url = `http://127.0.0.1:${await listening(webhook)}/`;

const emulator = await createEmulator({
  service: "stripe",
  port: 0,
  hostname: "127.0.0.1",
  seed: { stripe: { webhooks: [{ url, events: ["*"], secret: process.argv[2] }] } },
});
await fetch(`http://127.0.0.1:${new URL(emulator.url).port}/v1/payment_intents`, {
  method: "POST",
  body: new URLSearchParams({
    amount: "2450",
    currency: "gbp",
    description: "Café Roma, £24.50",
    "metadata[grapevine_cluster]": "c1",
    "metadata[grapevine_order]": "o1",
  }),
});
process.exit();
