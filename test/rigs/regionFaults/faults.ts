/** The faults that the rig causes. Each returns what it saw, and whether that is as it must be. */
import { execFileSync } from "node:child_process";
import { rm, statfs, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { encodeUpload, encodeUploadBody, uploadSignBytes } from "../../../agent/core/region/upload.ts";
import type { UploadAnswer } from "../../../agent/core/region/uploadAnswer.ts";
import type { SimulatedStreet } from "../../../agent/region/simulation/simulatedStreet.ts";
import { type PostgresCluster, postgresProgram } from "../../support/region/postgresCluster.ts";
import type { ServiceProcess } from "../../support/region/serviceProcess.ts";

/** The intervals of a day. */
export const DAY = 96;
/** A street has this long to upload everything once a fault is over. */
const RECOVERY_MS = 120_000;
const RETRY_MS = 100;
const MONTH_BYTES = 2_000_000;
/** The blocks of an upload in which a byte is changed. */
const CHANGED_BLOCKS = 3;

export type Scene = {
  readonly service: ServiceProcess;
  readonly cluster: PostgresCluster;
  /** The file system that holds only the cluster. */
  readonly disk: string;
  readonly streets: readonly SimulatedStreet[];
  /** Returns a whole number from 0 up to, but not including, `end`. */
  readonly below: (end: number) => number;
  /** Counts the answers by code. */
  readonly answers: Map<string, number>;
};

export type Finding = { readonly saw: string; readonly isGood: boolean };

/** Uploads all blocks of every street, and retries as a gateway does. */
export async function uploadAll(scene: Scene, streets = scene.streets): Promise<void> {
  const untilMs = Date.now() + RECOVERY_MS;
  const upload = async (street: SimulatedStreet) => {
    for (;;) {
      const { refusal, wanted } = await street.sync((bytes) => post(scene, bytes));
      if (refusal === null && wanted?.next === street.state.height + 1) return;
      if (Date.now() > untilMs) throw new Error(`${street.plan.name} is still refused: ${refusal?.code}`);
      await sleep(RETRY_MS);
    }
  };
  await Promise.all(streets.map(upload));
}

export async function killDatabase(scene: Scene, kills: number): Promise<Finding> {
  for (let kill = 0; kill < kills; kill++) {
    let isKilled = false;
    const uploading = scene.streets.map(async (street) => {
      for (let blocks = 0; blocks < DAY / 2 && !isKilled; blocks += 2) {
        settle([street], 2);
        await uploadAll(scene, [street]);
      }
      settle([street], 1);
      await uploadAll(scene, [street]);
    });
    await sleep(20 + scene.below(150));
    await scene.cluster.kill();
    isKilled = true;
    await scene.cluster.start();
    await Promise.all(uploading);
  }
  return { saw: `${kills} kills`, isGood: scene.answers.has("REGION_DATABASE_DOWN") };
}

export async function stopService(scene: Scene, days: number): Promise<Finding> {
  const { service, streets } = scene;
  await service.stop();
  settle(streets, days * DAY);
  await service.start();
  const before = service.sentBytes;
  await uploadAll(scene);
  const bytes = Math.round((service.sentBytes - before) / streets.length);
  return { saw: `${days} days in ${bytes} bytes a street`, isGood: bytes <= (MONTH_BYTES * days) / 31 };
}

/**
 * Changes one byte of an upload with new blocks. If a member signs it again, the byte may lie in the status, which
 * has no proof. Such an upload may be accepted, and the comparison of the rows shows that it stored nothing false.
 */
export async function changeBytes(scene: Scene, count: number, isSignedAgain: boolean): Promise<Finding> {
  const changed = (bytes: Uint8Array, at: number) =>
    bytes.with(at, (bytes[at] ?? 0) ^ (1 + scene.below(255)));
  let accepted = 0;
  let acceptedProofs = 0;
  for (let sent = 0; sent < count; sent++) {
    const street = scene.streets[sent % scene.streets.length] as SimulatedStreet;
    if (sent < scene.streets.length) settle([street], CHANGED_BLOCKS);
    const upload = await street.uploadFrom(street.state.height - CHANGED_BLOCKS + 1);
    const whole = await street.sign(upload);
    const body = encodeUploadBody(upload);
    const at = scene.below(isSignedAgain ? body.length : whole.length);
    const other = changed(isSignedAgain ? body : whole, at);
    const signer = street.sender;
    const bytes = isSignedAgain
      ? encodeUpload(signer.publicKey, other, await signer.sign(uploadSignBytes(street.chainId, other)))
      : other;
    if ((await postWithinLimits(scene, bytes)).refusal !== null) continue;
    accepted++;
    const statusAt = Buffer.from(body).indexOf(upload.certificate) + upload.certificate.length;
    if (!isSignedAgain || at < statusAt) acceptedProofs++;
    settle([street], CHANGED_BLOCKS);
  }
  await uploadAll(scene);
  const saw = `${count - accepted} of ${count} refused, ${accepted - acceptedProofs} changed only the status`;
  return { saw, isGood: acceptedProofs === 0 };
}

export async function fillDisk(scene: Scene): Promise<Finding> {
  const filler = join(scene.disk, "filler");
  const { bavail, bsize } = await statfs(scene.disk);
  await writeFile(filler, Buffer.alloc(bavail * bsize)).catch(() => {});
  settle(scene.streets, 3 * DAY);
  for (const street of scene.streets) await street.sync((bytes) => post(scene, bytes));
  await rm(filler);
  await uploadAll(scene);
  return { saw: "no free byte", isGood: scene.answers.has("REGION_DATABASE_FULL") };
}

export async function restoreYesterday(scene: Scene): Promise<Finding> {
  const run = (program: string, words: readonly string[], input?: Buffer) =>
    execFileSync(postgresProgram(program), [...words, "--dbname", scene.cluster.url], {
      input,
      maxBuffer: 2 ** 30,
      stdio: "pipe",
    });
  const dump = run("pg_dump", ["--format=custom"]);
  settle(scene.streets, DAY);
  await uploadAll(scene);
  await scene.service.stop();
  run("psql", ["--no-psqlrc", "--command", "drop schema public cascade; create schema public"]);
  run("pg_restore", ["--single-transaction"], dump);
  await scene.service.start();
  settle(scene.streets, 1);
  await uploadAll(scene);
  return { saw: "a day lost", isGood: scene.answers.get("UPLOAD_BLOCKS_MISSING") === scene.streets.length };
}

export function settle(streets: readonly SimulatedStreet[], intervals: number): void {
  for (const street of streets)
    street.settleUntil((street.state.nextInterval + intervals) * street.plan.intervalMs);
}

async function post({ service, answers }: Scene, bytes: Uint8Array): Promise<UploadAnswer> {
  const answer = await service.post(bytes);
  const code = answer.refusal?.code ?? "accepted";
  answers.set(code, (answers.get(code) ?? 0) + 1);
  return answer;
}

/** An upload that a limit has refused was not examined, so it is sent again. */
async function postWithinLimits(scene: Scene, bytes: Uint8Array): Promise<UploadAnswer> {
  for (;;) {
    const answer = await post(scene, bytes);
    if (answer.refusal?.code !== "UPLOAD_TOO_FREQUENT") return answer;
    await sleep(RETRY_MS);
  }
}
