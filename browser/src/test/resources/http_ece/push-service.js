// A push service on loopback, and the browser behind it. It prints its subscription, and then each message that it
// has decrypted with http_ece, as lines of JSON. Its argument is the key that the subscription was made for.
// It answers the oldest message when it reads a status from its input, so a test can stop the sender before that.
import { createECDH, createPublicKey, randomBytes, verify } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { createInterface } from "node:readline";
import ece from "http_ece";

const applicationServerKey = process.argv[2];
const browser = createECDH("prime256v1");
browser.generateKeys();
const auth = randomBytes(16);
const decoded = (text) => Buffer.from(text, "base64url");
const print = (value) => console.log(JSON.stringify(value));
const unanswered = [];

/** The claims of a token, if it is as RFC 8292 wants it. */
function claimsOf(authorization) {
  const [, header, claims, signature, key] = /^vapid t=([\w-]+)\.([\w-]+)\.([\w-]+), ?k=([\w-]+)$/.exec(authorization);
  const point = decoded(applicationServerKey);
  const [x, y] = [point.subarray(1, 33), point.subarray(33)].map((half) => half.toString("base64url"));
  const signer = createPublicKey({ format: "jwk", key: { kty: "EC", crv: "P-256", x, y } });
  const isSigned = verify("sha256", Buffer.from(`${header}.${claims}`), { key: signer, dsaEncoding: "ieee-p1363" }, decoded(signature));
  if (key !== applicationServerKey || JSON.parse(decoded(header)).alg !== "ES256" || !isSigned) {
    throw new Error("the token is not signed with the subscription's key");
  }
  return JSON.parse(decoded(claims));
}

const server = createServer(async (request, response) => {
  const chunks = [];
  for await (const chunk of request) chunks.push(chunk);
  unanswered.push(response);
  const { url, headers } = request;
  try {
    const plain = ece.decrypt(Buffer.concat(chunks), { version: headers["content-encoding"], privateKey: browser, authSecret: auth });
    print({ url, headers, claims: claimsOf(headers.authorization), message: JSON.parse(plain) });
  } catch (error) {
    print({ error: String(error) });
  }
});
await once(server.listen(0, "127.0.0.1"), "listening");
print({ port: server.address().port, p256dh: browser.getPublicKey("base64url"), auth: auth.toString("base64url") });

for await (const status of createInterface({ input: process.stdin })) {
  unanswered.shift().writeHead(Number(status)).end();
}
process.exit();
