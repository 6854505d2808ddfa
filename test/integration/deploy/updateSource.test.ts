/** Downloads bundles from a web server that drops connections, redirects, falls silent or has no bundle. */
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { bytesOf, type TransferBounds } from "../../../deploy/update/source.ts";
import type { UpdateError } from "../../../deploy/update/updateError.ts";
import { simulateTimers } from "../../support/fakes/simulatedTimers.ts";

const BOUNDS: TransferBounds = { silenceMs: 300, totalMs: 20_000, attempts: 3, pauseMs: 1 };
const BODY = Buffer.from(Array.from({ length: 50_000 }, (_, index) => index % 251));
const PART = 20_000;

/** Answers a request. `received` returns the number of bytes that the client has received. */
type Answer = (request: IncomingMessage, response: ServerResponse, received: () => number) => void;

const test = suite("fetching an update");
simulateTimers(test);

async function fetchFrom(answer: Answer, path = "/bundle"): Promise<{ bytes: Buffer; asked: string[] }> {
  const asked: string[] = [];
  const chunks: Buffer[] = [];
  const received = () => chunks.reduce((sum, chunk) => sum + chunk.length, 0);
  const server = createServer((request, response) => {
    asked.push(`${request.url} ${request.headers.range ?? "all"}`);
    answer(request, response, received);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  try {
    const { port } = server.address() as AddressInfo;
    for await (const chunk of bytesOf(`http://127.0.0.1:${port}${path}`, BOUNDS)) chunks.push(chunk);
    return { bytes: Buffer.concat(chunks), asked };
  } finally {
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  }
}

/** Each connection breaks off later than the one before, once all that it sent has arrived. */
function inParts(hasRanges: boolean): Answer {
  let connections = 0;
  return (request, response, received) => {
    const from = hasRanges ? Number(/\d+/.exec(request.headers.range ?? "")?.[0] ?? 0) : 0;
    const sent = PART * ++connections;
    const headers = { "content-length": BODY.length - from };
    if (from > 0) response.writeHead(206, { ...headers, "content-range": `bytes ${from}-` });
    else response.writeHead(200, headers);
    response.write(BODY.subarray(from, sent));
    if (sent >= BODY.length) return void response.end();
    const breakOff = () => (received() < sent ? setTimeout(breakOff, 5) : response.destroy());
    breakOff();
  };
}

test("resumes a broken download, and skips the bytes that it has if the server starts from the beginning", async () => {
  const resumed = await fetchFrom(inParts(true));
  assert.ok(resumed.bytes.equals(BODY));
  assert.equal(resumed.asked, ["/bundle all", "/bundle bytes=20000-", "/bundle bytes=40000-"]);
  assert.ok((await fetchFrom(inParts(false))).bytes.equals(BODY));
});

test("follows a few redirects to web addresses only", async () => {
  const leading = (target: (path: string) => string): Answer => {
    return (request, response) => {
      if (request.url === "/here") response.end(BODY);
      else response.writeHead(302, { location: target(request.url ?? "") }).end();
    };
  };
  assert.ok((await fetchFrom(leading(() => "/here"))).bytes.equals(BODY));
  await refused(
    leading((path) => `${path}x`),
    /more than 5 times/,
  );
  await refused(
    leading(() => "file:///etc/hostname"),
    /not an http or https URL/,
  );
});

test("gives up when there is no bundle, or the server is silent", async () => {
  await refused((_, response) => void response.writeHead(404).end(), /responded with status 404/);
  await refused((_, response) => void response.writeHead(500).end(), /responded with status 500/);
  await refused(() => {}, /no data received/);
});

async function refused(answer: Answer, why: RegExp): Promise<void> {
  const error: UpdateError | undefined = await fetchFrom(answer).then(
    () => undefined,
    (thrown) => thrown,
  );
  assert.is(error?.code, "UPDATE_FETCH");
  assert.match(error?.explanation.why ?? "", why);
}

test.run();
