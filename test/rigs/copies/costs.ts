/** Counts the writes and the traffic of the copies, from its creation until the next one's. */
import { readQuestion } from "../../../agent/core/records/message.ts";
import type { MemoryCopies } from "../../support/fakes/memoryCopies.ts";
import type { MemoryTreasuries } from "../../support/fakes/memoryTreasuries.ts";
import { idOf } from "../../support/streets/copyingStreet.ts";

/** `traffic` is what a gateway sends and receives together. */
export type Cost = { written: number; traffic: number };

const PAGE_BYTES = 4_096;
/** @source docs/contributing/resource-use.md, "Writes to the SD card" */
const COMMIT_BYTES = 20_000;
/** An allowance for the packets that open and close a request's stream. */
const REQUEST_BYTES = 1_000;

export class Costs {
  /** By the gateway and the copy's owner, which is `accounts` for the accounts' copy. */
  readonly #costs = new Map<string, Cost>();
  readonly #names: readonly string[];

  /** @param names the gateways that make copies, with the treasurer first */
  constructor(copies: MemoryCopies, treasuries: MemoryTreasuries, names: readonly string[]) {
    this.#names = names;
    copies.onWrite = (name, folder, file, content) => {
      const cost = this.#at(name, folder === "own" ? idOf(name) : folder);
      cost.written += writtenFor(content);
      // The note of a copy's origin is written with each index.
      if (folder === "own" && file === "index") cost.written += writtenFor(new Uint8Array(1));
    };
    treasuries.onWrite = (name, content) => {
      this.#at(name, "accounts").written += writtenFor(content);
    };

    copies.relay = (from, to, bytes, send) => this.#carry(from, to, ownerIn(bytes) ?? idOf(to), bytes, send);
    treasuries.relay = (from, to, bytes, send) => this.#carry(from, to, "accounts", bytes, send);
  }

  of(name: string): Cost {
    return sumOf([...this.#names.map(idOf), "accounts"].map((owner) => this.#at(name, owner)));
  }

  /** Returns the cost of a home that holds the accounts' copy, and this many backups including the treasurer's. */
  ofHolder(held: number): Cost {
    const [treasurer = "", home = "", other = ""] = this.#names;
    const accounts = this.#names.slice(1).map((name) => this.#at(name, "accounts"));
    const owners = [home, treasurer, ...Array(held - 1).fill(other)];
    const backups = owners.map((owner) => this.#at(home, idOf(owner)));
    return sumOf([...backups, accounts.reduce((one, next) => (next.written > one.written ? next : one))]);
  }

  async #carry(
    from: string,
    to: string,
    owner: string,
    bytes: Uint8Array,
    send: () => Promise<Uint8Array | null>,
  ) {
    const answer = await send();
    for (const name of [from, to])
      this.#at(name, owner).traffic += REQUEST_BYTES + bytes.length + (answer?.length ?? 0);
    return answer;
  }

  #at(name: string, owner: string): Cost {
    return this.#costs.getOrInsert(`${name} ${owner}`, { written: 0, traffic: 0 });
  }
}

/** A durable write commits the file system's journal twice, and a removal once. */
function writtenFor(content: Uint8Array | null): number {
  return content === null
    ? COMMIT_BYTES
    : 2 * COMMIT_BYTES + Math.ceil(content.length / PAGE_BYTES) * PAGE_BYTES;
}

/** A reminder names no owner, and goes to it. */
function ownerIn(bytes: Uint8Array): string | null {
  const read = readQuestion(bytes);
  const request = read.kind === "accept" && read.value.kind === "backup" ? read.value.request : null;
  return request !== null && "owner" in request ? request.owner : null;
}

function sumOf(costs: readonly Cost[]): Cost {
  return costs.reduce((sum, one) => ({
    written: sum.written + one.written,
    traffic: sum.traffic + one.traffic,
  }));
}
