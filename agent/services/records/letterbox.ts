/**
 * Requests that the owner is to see: those that wait for its word, and the Regulator's reads.
 *
 * @source docs/consent.md, "A request that waits"
 */

import { fieldsOf, listOf } from "../../core/records/form.ts";
import { type AccessRequest, REQUEST } from "../../core/records/request.ts";
import { DAY_SECONDS } from "../../core/records/span.ts";
import { Note } from "./note.ts";
import { nowSeconds, type RecordsModules } from "./standing.ts";

/** Strangers take half of them at most. */
const MAX_WAITING = 16;
/** Of refused ones and of the Regulator's, the newest. */
const MAX_REMEMBERED = 100;
/** A request waits so long, and a refusal holds so long. */
const LAPSE_SECONDS = 30 * DAY_SECONDS;

type Letters = Readonly<Record<"waiting" | "refused" | "inquiries", readonly AccessRequest[]>>;

const LETTERS = fieldsOf<Letters>({
  waiting: listOf(REQUEST, MAX_WAITING),
  refused: listOf(REQUEST, MAX_REMEMBERED),
  inquiries: listOf(REQUEST, MAX_REMEMBERED),
});

/** Owns them. */
export class Letterbox {
  readonly #modules: RecordsModules;
  readonly #kept: Note<Letters>;

  constructor(modules: RecordsModules) {
    this.#modules = modules;
    this.#kept = new Note(modules, "requests", LETTERS, { waiting: [], refused: [], inquiries: [] });
  }

  open(): Promise<void> {
    return this.#kept.open();
  }

  /** Oldest first. */
  get letters(): Letters {
    const { waiting, refused, inquiries } = this.#kept.value;
    const holds = ({ atSeconds }: AccessRequest) => atSeconds + LAPSE_SECONDS > nowSeconds(this.#modules);
    return { waiting: waiting.filter(holds), refused: refused.filter(holds), inquiries };
  }

  /** A key's first request stays as it is, so the owner confirms what it was shown. @returns true when one of that key waits */
  async lodge(request: AccessRequest, isKnown: boolean): Promise<boolean> {
    const { letters } = this;
    const isSameKey = ({ reader }: AccessRequest) => reader.key === request.reader.key;
    if (letters.waiting.some(isSameKey)) return true;
    if (
      letters.refused.some(isSameKey) ||
      letters.waiting.length >= (isKnown ? MAX_WAITING : MAX_WAITING / 2)
    )
      return false;
    await this.#kept.set({ ...letters, waiting: [...letters.waiting, request] });
    return true;
  }

  /** @param key whose request has had its answer */
  async close(key: string, answer: "granted" | "refused"): Promise<void> {
    const { letters } = this;
    const request = letters.waiting.find(({ reader }) => reader.key === key);
    if (request === undefined) return;
    const refused = answer === "refused" ? [{ ...request, atSeconds: nowSeconds(this.#modules) }] : [];
    await this.#kept.set({
      ...letters,
      waiting: letters.waiting.filter((one) => one !== request),
      refused: [...letters.refused, ...refused].slice(-MAX_REMEMBERED),
    });
  }

  noteInquiry(request: AccessRequest): Promise<void> {
    const { letters } = this;
    return this.#kept.set({ ...letters, inquiries: [...letters.inquiries, request].slice(-MAX_REMEMBERED) });
  }
}
