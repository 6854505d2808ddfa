/** The part of the surface that comes from real responses of commands and routes, without a running street. */
import { mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Hash } from "../../agent/core/hash.ts";
import { intervalIndex, unixMs } from "../../agent/core/units.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { FakeAgentView, hashAt } from "../support/fakes/fakeAgentView.ts";
import { makeServer } from "../support/web/apiWorld.ts";
import { pageAnswers } from "./pageAnswers.ts";
import { type Run, withProgram } from "./programProcess.ts";
import { changeAnswers, postAnswers, routeAnswers, viewAnswers } from "./runningAnswers.ts";
import { storedAnswers } from "./storedAnswers.ts";
import { unpackStreet } from "./storedStreet.ts";
import type { Surface } from "./surface.ts";

/** The release whose stored street is queried. Every release is measured on this same street. */
const STREET = "a8c1630";
const HEIGHT = 3;
const PORT = "/dev/ttyUSB0";

/**
 * Returns the `route` and `field` phrases of the current product.
 * @param program a bundle to run instead of the sources
 */
export function observed(program?: string): Promise<Surface> {
  return withTemporaryDirectory(async (directory) => {
    const street = await unpackStreet(STREET, directory);
    const place = join(directory, "new");
    await mkdir(place);
    const answers = await withProgram(
      async (run) => ({
        ...(await storedAnswers(run, street, place)),
        ...(await madeUpAgent(run, directory, join(place, "5.tx"))),
      }),
      program,
    );
    return { ...answers, ...(await pageAnswers()) };
  });
}

/** Starts a fake agent that has data for every query and accepts every request. */
async function madeUpAgent(run: Run, directory: string, transaction: string): Promise<Surface> {
  const view = new FakeAgentView(HEIGHT);
  const atMs = unixMs(Date.UTC(2026, 0, 1) - 1_000);
  view.points = [{ atMs, meter: 0, activePowerW: 730, importWh: 1_234, exportWh: 0 }];
  const framesHash = hashAt(7) as Hash;
  const bytes = Uint8Array.of(1, 4);
  const frame = { request: bytes, response: bytes, receivedAtMs: atMs, meter: 0, boundary: "start" } as const;
  view.framesKept.push({ framesHash, interval: intervalIndex(1), frames: [frame] });
  const lender = { lend: async () => ({ port: PORT, takeBack: async () => {} }) };
  const { server, socketPath: socket } = makeServer(directory, view, {}, lender);
  await server.start();
  try {
    return {
      ...(await routeAnswers({ socket, height: HEIGHT, framesHash, port: PORT })),
      ...(await postAnswers(socket, await readFile(transaction))),
      ...(await viewAnswers(run, socket)),
      ...(await changeAnswers(run, socket, transaction)),
    };
  } finally {
    await server.stop();
  }
}
