/**
 * Implements the `Meter` port for an M-Bus meter. The first read-out takes all of the meter's telegrams and
 * learns where its counters are. Later samples stop after the last telegram that they need.
 */
import type { Meter } from "../../agent/ports/meter.ts";
import type { MbusDefinition } from "../definition/mbusDefinition.ts";
import { type Quantity, SETTLED_QUANTITIES } from "../definition/quantity.ts";
import type { MbusLine, Turn } from "./mbusLine.ts";
import { type MeterValues, meterValuesOf } from "./meterValues.ts";
import { readOutOf, refusalError, sampleOf, serialOf, type Taken } from "./readOut.ts";
import { type Asking, layoutOf, readTelegrams, secondaryIdOf, type Telegrams } from "./readTelegrams.ts";
import type { MbusIdentity, MbusResponse } from "./response.ts";

/** Options for one meter on an M-Bus. */
export type MbusMeterOptions = {
  readonly definition: MbusDefinition;
  /** A primary address, or the identification number as a secondary address. */
  readonly unitId: number;
  readonly timeoutMs: number;
  /** True to swap import and export. */
  readonly invert: boolean;
  /**
   * `import-only` spares the telegrams after the import counter. `both-directions` fails if the meter may have
   * an export counter that edso cannot find.
   */
  readonly use: "import-only" | "both-directions" | "any";
};

/** What the last complete read-out showed about a meter. */
type Known = {
  readonly identity: MbusIdentity | null;
  /** The number of telegrams that a sample needs, and their layout. */
  readonly needed: number;
  readonly layout: string;
  readonly total: number;
  readonly durationMs: number;
};

/** Until a meter has been read, its read-out is assumed to take as long as this many bits: about 190 bytes. */
const USUAL_BITS = 2_100;

/** Returns a meter on an open M-Bus. */
export function mbusMeter(
  line: Pick<MbusLine, "inTurn" | "counters" | "baudRate">,
  options: MbusMeterOptions,
): Meter {
  const { unitId, invert } = options;
  const reader = new TelegramReader(options);
  const turn: Turn = { unitId, timeoutMs: options.timeoutMs, canWait: false, isOnce: false };
  const readOut = async () =>
    readOutOf(await line.inTurn(turn, (asking) => reader.read(asking, "all")), invert);
  return {
    get sampleDurationMs() {
      return Math.ceil(reader.known?.durationMs ?? (1000 * USUAL_BITS) / line.baudRate);
    },
    sample: async (purpose, onceWithinMs) => {
      const timeoutMs = Math.min(turn.timeoutMs, onceWithinMs ?? turn.timeoutMs);
      const own = {
        unitId,
        timeoutMs,
        canWait: purpose === "profile" || purpose === "power",
        isOnce: onceWithinMs !== undefined,
      };
      return sampleOf(readOutOf(await line.inTurn(own, (asking) => reader.read(asking, "needed")), invert));
    },
    readOut,
    // Every telegram carries the number, so it is that of the meter that gave the last sample.
    meterSerial: async () =>
      reader.known === null ? (await readOut()).meterSerial : serialOf(reader.known.identity),
    counters: () => line.counters(unitId),
  };
}

/** Keeps what is known about one meter's telegrams for as long as the meter is in use. */
class TelegramReader {
  known: Known | null = null;
  readonly #options: MbusMeterOptions;
  /** False once the meter has continued a sequence that was left unfinished, instead of starting again. */
  #mayStopEarly = true;

  constructor(options: MbusMeterOptions) {
    this.#options = options;
  }

  async read(asking: Asking, extent: "all" | "needed"): Promise<Taken> {
    const { known } = this;
    const isAsKnown = (responses: readonly MbusResponse[]) =>
      known !== null && layoutOf(responses.slice(0, known.needed)) === known.layout;
    const stopsEarly = extent === "needed" && this.#mayStopEarly;
    const read = await readTelegrams(asking, {
      skipsReset: known?.total === 1,
      isEnough: (responses) => stopsEarly && isAsKnown(responses),
    });
    const responses = responsesOf(read);
    if (known === null) return this.#learn(read);
    if (isAsKnown(responses)) return { telegrams: read.telegrams, values: this.#valuesOf(responses) };
    if (responses.some(({ kind }) => kind !== "data")) return this.#learn(read);
    // The meter is now at the end of its sequence, so a second read-out is certain to start at the beginning.
    const again = await readTelegrams(asking);
    if (isAsKnown(responsesOf(again))) this.#mayStopEarly = false;
    return this.#learn(again);
  }

  #learn(read: Telegrams): Taken {
    const { unitId, use, invert } = this.#options;
    const responses = responsesOf(read);
    const values = this.#valuesOf(responses);
    const wanted: readonly Quantity[] =
      use === "import-only" ? [invert ? "activeEnergyExport" : "activeEnergyImport"] : SETTLED_QUANTITIES;
    const places = wanted.flatMap((quantity) => values.quantities.get(quantity)?.telegrams ?? []);
    const total = responses.length;
    const needed = places.length === 0 ? total : Math.max(...places);
    const openingMs = total === 1 && secondaryIdOf(unitId) === null ? 0 : read.openingMs;
    const timed = read.telegrams.slice(0, this.#mayStopEarly ? needed : total);
    this.known = {
      identity: responses[0]?.identity ?? null,
      needed,
      layout: layoutOf(responses.slice(0, needed)),
      total,
      durationMs: timed.reduce((sum, { reply }) => sum + reply.durationMs, openingMs),
    };
    return { telegrams: read.telegrams, values };
  }

  #valuesOf(responses: readonly MbusResponse[]): MeterValues {
    const { definition, unitId, use } = this.#options;
    const values = meterValuesOf(responses, definition.tariffRule);
    if (values.kind === "refused") throw refusalError(values, unitId);
    if (use !== "both-directions" || values.quantities.has("activeEnergyExport") || !values.hasUnknownEnergy)
      return values;
    const why =
      "the role grid needs the export, but the meter marks its energy records in a way that edso does not know";
    throw refusalError({ cause: "ambiguous", why }, unitId);
  }
}

function responsesOf({ telegrams }: Telegrams): readonly MbusResponse[] {
  return telegrams.map(({ response }) => response);
}
