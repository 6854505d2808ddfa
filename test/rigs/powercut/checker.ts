/**
 * The process that checks cuts. It mounts an image, checks every gateway on it, and removes the image if it has no
 * fault.
 */
import { execFile } from "node:child_process";
import { mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { nodeVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import { rememberedVerify } from "../../support/ledger/rememberedVerify.ts";
import type { Told } from "./acknowledged.ts";
import { cutFaults } from "./cutFaults.ts";
import { contextOf } from "./powercutStreet.ts";

const run = promisify(execFile);
const verify = rememberedVerify(nodeVerifier().verify);

/** A request to check one image. */
export type CheckOrder = {
  readonly imagePath: string;
  /** The directory on which the image is mounted. */
  readonly mountPoint: string;
  readonly gateways: readonly {
    readonly name: string;
    readonly member: string;
    readonly told: readonly Told[];
  }[];
};

/** The result of a check. */
export type CheckReport = { readonly faults: readonly string[]; readonly tookMs: number };

process.on("message", (order: CheckOrder) => {
  const startedMs = performance.now();
  check(order).then(
    (faults) => process.send?.({ faults, tookMs: performance.now() - startedMs } satisfies CheckReport),
    (error: unknown) => process.send?.({ faults: [`the image cannot be looked at: ${error}`], tookMs: 0 }),
  );
});

async function check({ imagePath, mountPoint, gateways }: CheckOrder): Promise<readonly string[]> {
  await mkdir(mountPoint, { recursive: true });
  try {
    await run("mount", ["-t", "ext4", "-o", "loop", imagePath, mountPoint]);
  } catch (error) {
    return [`the filesystem does not mount: ${error instanceof Error ? error.message : error}`];
  }
  const faults: string[] = [];
  try {
    const found = await Promise.all(
      gateways.map(async ({ name, member, told }) => {
        const directory = join(mountPoint, "street", name);
        return cutFaults(await contextOf({ directory }, verify), { name, member, directory, told });
      }),
    );
    faults.push(...found.flat());
    return faults;
  } finally {
    await run("umount", [mountPoint]);
    if (faults.length === 0) await rm(imagePath, { force: true });
  }
}
