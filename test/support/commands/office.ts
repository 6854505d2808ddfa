/** Runs a GridAdmin's commands against a street of real agents. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { ApiServer } from "../../../agent/adapters/http/server.ts";
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import { encodeGenesis } from "../../../agent/core/membership/genesis.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { eventLog } from "../fakes/eventLog.ts";
import { MemoryStreet, type StreetOptions } from "../streets/memoryStreet.ts";
import { agentClient } from "./agentClient.ts";
import { edso, writeConfig } from "./cliWorld.ts";

export const keys = (name: string) => `test key of ${name}`;

/** Uses a real socket, so that refusals arrive as users get them. */
async function officeIn(directory: string, street: MemoryStreet) {
  const file = (name: string) => join(directory, name);
  await writeFile(file("genesis.cbor"), encodeGenesis(street.genesis));
  const ask = (...args: readonly string[]) => edso([...args, "--socket", file("socket")], { agentClient });
  await writeConfig(directory);
  const read = (...args: readonly string[]) =>
    edso([...args, "--data", directory], { agentClient: () => agentClient(file("socket")) });
  let files = 0;
  /** Signs with the next sequence number. The argument `charter` stands for a file with fresh street info. */
  const sign = async (...args: readonly string[]) => {
    const charter = await ask("street-info", "--json");
    await writeFile(file("charter"), charter.out);
    const written = file(`${files++}`);
    const place = [
      "--genesis",
      file("genesis.cbor"),
      "--sequence",
      `${charter.json().nextAdminSequence}`,
      "--out",
      written,
    ];
    return {
      ...(await edso([...args.map((arg) => (arg === "charter" ? file(arg) : arg)), ...place])),
      written,
    };
  };
  const admin = (by: string, ...args: readonly string[]) => sign("admin", ...args, "--admin-keys", keys(by));
  const settle = async (signing: ReturnType<typeof sign>) => {
    const signed = await signing;
    assert.is(signed.exit, 0, signed.error);
    assert.is((await ask("submit", signed.written)).error, "");
    await street.pass(3, {});
    return signed.out;
  };
  return { street, read, file, ask, sign, admin, settle };
}

/** Returns a client for one command. Once that has submitted something, three intervals pass at each of its polls. */
export function clientWithBlocks({ street, file }: Office): LocalApi {
  const api = agentClient(file("socket"));
  let hasSubmitted = false;
  return {
    ...api,
    submit: (...given) => {
      hasSubmitted = true;
      return api.submit(...given);
    },
    submitChanges: (...given) => {
      hasSubmitted = true;
      return api.submitChanges(...given);
    },
    status: async () => {
      if (hasSubmitted) await street.pass(3, {});
      return api.status();
    },
  };
}

export type Office = Awaited<ReturnType<typeof officeIn>>;

export function withOffice(options: Partial<StreetOptions>, use: (office: Office) => Promise<void>) {
  return withTemporaryDirectory(async (directory) => {
    const street = new MemoryStreet({ gateways: 1, ...options });
    await street.start();
    await street.pass(3, {});
    const served = {
      view: street.gateway("dep1").agent,
      lender: { lend: async () => null },
      logger: eventLog(),
    };
    const server = new ApiServer({ socketPath: join(directory, "socket") }, served);
    await server.start();
    try {
      await use(await officeIn(directory, street));
    } finally {
      await server.stop();
      await street.stop();
    }
  });
}
