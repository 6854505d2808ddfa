/**
 * The process behind the block device. It serves a recorded disk as one file, and on request cuts the power at a write
 * or a flush. It is a separate process because the server of a file system must never wait for that file system.
 */
import { closeSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { serveFile } from "./fuseFile.ts";
import { readImage, writeImage } from "./imageFile.ts";
import { type CutModel, RecordedDisk } from "./recordedDisk.ts";

/** The parameters of the process, passed as one JSON argument. */
export type DeviceSpec = {
  readonly sizeBytes: number;
  /** The initial content of the disk, or null for an empty disk. */
  readonly imagePath: string | null;
  /** The seed for the duration of each flush. */
  readonly seed: number;
};

/** A request to cut the power after `afterEvents` more writes and flushes. */
export type CutOrder = {
  readonly kind: "cut";
  readonly afterEvents: number;
  /** The power is cut after this time even if the disk is idle. */
  readonly latestMs: number;
  readonly model: CutModel;
  readonly seed: number;
  readonly imagePath: string;
};

/** The messages that the process sends to its parent. */
export type DeviceReport =
  | { readonly kind: "serving" }
  | {
      readonly kind: "cut";
      /** The time of the cut on the monotonic clock that all processes share. */
      readonly atNs: string;
      readonly unflushedWrites: number;
      readonly unflushedSectors: number;
      readonly keptSectors: number;
      /** The disk event at which the power was cut, or "idle" if none came. */
      readonly at: "write" | "flush" | "idle";
    };

/** The longest flush, as on a good SD card. It leaves a gateway time to announce something that is not yet durable. */
const MOST_FLUSH_MS = 12;
/** The file descriptor of /dev/fuse, which the parent has opened and mounted. */
const FUSE_DESCRIPTOR = 3;

const spec = JSON.parse(process.argv[2] ?? "{}") as DeviceSpec;
const content = spec.imagePath === null ? new Map() : readImage(spec.imagePath, spec.sizeBytes);
const flushDraw = seededRandom(spec.seed);
const disk = new RecordedDisk(spec.sizeBytes, content);
let order: { readonly cut: CutOrder; left: number; readonly timer: NodeJS.Timeout } | null = null;

process.on("message", (cut: CutOrder) => {
  const timer = setTimeout(() => cutPower("idle"), cut.latestMs);
  order = { cut, left: cut.afterEvents, timer };
});
process.on("disconnect", () => process.exit(0));

const serving = serveFile(FUSE_DESCRIPTOR, {
  sizeBytes: spec.sizeBytes,
  read: (offset, length) => disk.read(offset, length),
  write: (offset, bytes) => {
    disk.write(offset, bytes);
    count("write");
  },
  // A flush counts as two events: when it is requested, and just before it completes. Nothing is durable until then.
  flush: async () => {
    count("flush");
    await pause(flushDraw() * MOST_FLUSH_MS);
    count("flush");
    disk.flush();
  },
});
report({ kind: "serving" });
await serving;
closeSync(FUSE_DESCRIPTOR);
process.disconnect();

function count(event: "write" | "flush"): void {
  if (order === null) return;
  order.left -= 1;
  if (order.left <= 0) cutPower(event);
}

function cutPower(at: "write" | "flush" | "idle"): void {
  if (order === null) return;
  const { cut, timer } = order;
  clearTimeout(timer);
  order = null;
  const atNs = process.hrtime.bigint().toString();
  const { pages, ...met } = disk.cut(cut.model, seededRandom(cut.seed));
  // Writing the image delays the agents no more than a slow SD card would.
  setImmediate(() => {
    writeImage(cut.imagePath, pages, spec.sizeBytes);
    report({ kind: "cut", atNs, at, ...met });
  });
}

function report(message: DeviceReport): void {
  process.send?.(message);
}
