/** Simulates an SD card with a volatile write cache. A power cut may lose, keep or tear any unflushed write. */
import type { Server } from "node:net";
import { readImage } from "../powercut/imageFile.ts";
import { CUT_MODELS, type CutModel, PAGE_BYTES, RecordedDisk } from "../powercut/recordedDisk.ts";
import { serveBlocks } from "./nbd.ts";

/** The effect of a power cut. */
export type CardCut = { readonly model: CutModel; readonly unflushedWrites: number };

/** Owns the content of one card in memory, and the socket through which a guest accesses it. */
export class VolatileCard {
  readonly socket: string;
  readonly #server: Server;
  readonly #content: { disk: RecordedDisk };

  private constructor(socket: string, server: Server, content: { disk: RecordedDisk }) {
    this.socket = socket;
    this.#server = server;
    this.#content = content;
  }

  /** Loads the image of a flashed card, and serves it on a socket. */
  static async insert(image: string, sizeBytes: number, socket: string): Promise<VolatileCard> {
    const size = Math.ceil(sizeBytes / PAGE_BYTES) * PAGE_BYTES;
    const content = { disk: new RecordedDisk(size, readImage(image, size)) };
    const server = await serveBlocks(socket, {
      sizeBytes: size,
      read: (offset, length) => content.disk.read(offset, length),
      write: (offset, bytes) => content.disk.write(offset, bytes),
      flush: () => content.disk.flush(),
    });
    return new VolatileCard(socket, server, content);
  }

  /**
   * Cuts the card's power after its guest has stopped, and returns the effect. `draw` returns random numbers in [0, 1).
   */
  cut(draw: () => number): CardCut {
    const model = CUT_MODELS[Math.floor(draw() * CUT_MODELS.length)] ?? "kept";
    const { disk } = this.#content;
    const { pages, unflushedWrites } = disk.cut(model, draw);
    this.#content.disk = new RecordedDisk(disk.sizeBytes, pages);
    return { model, unflushedWrites };
  }

  /** Stops serving the card. */
  remove(): Promise<void> {
    return new Promise((resolve) => this.#server.close(() => resolve()));
  }
}
