/**
 * Runs the paper's steps as a contract on revm, whose trades must equal edso's. Its packages are installed into
 * dist/evm.
 */
import { deepStrictEqual } from "node:assert";
import { execFileSync, fork } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, readFileSync } from "node:fs";
import { toHex } from "../../../../agent/core/bytes.ts";
import { balance } from "../../../../agent/core/market/balance.ts";
import { positionOf } from "../../../../agent/core/market/position.ts";
import { memberIdBytes } from "../../../../agent/core/membership/address.ts";
import { intervalIndex, wh } from "../../../../agent/core/units.ts";
import { paperStreet } from "../../paperMembers.ts";
import { energyOf } from "./signedChain.ts";

const SOURCES = "test/bench/evm";
const INSTALLED = "dist/evm";
const COMPARED_ROUNDS = 2;

/**
 * Plays a round of the street `timed` whenever the caller asks for one, and yields its CPU time.
 * @param compared The sizes of further streets, whose trades are only compared.
 * @throws AssertionError if the contract's trades differ from edso's.
 */
export async function* solidityRoundsMs(
  timed: { readonly members: number; readonly rounds: number },
  compared: readonly number[],
): AsyncGenerator<number, void> {
  install();
  const streets = [
    ...compared.map((size) => streetOf(size, COMPARED_ROUNDS)),
    streetOf(timed.members, timed.rounds),
  ];
  const revm = fork(`${INSTALLED}/rounds.js`, { execArgv: [] });
  const ended = once(revm, "exit").then(() => [{ outcome: "revm has ended" }]);
  try {
    for (const street of streets)
      for (const [at, { outcome }] of street.rounds.entries()) {
        revm.send(at === 0 ? street : "next");
        const [played] = await Promise.race([once(revm, "message"), ended]);
        deepStrictEqual(played.outcome, outcome);
        if (street === streets.at(-1)) yield played.cpuMs;
      }
  } finally {
    revm.kill();
  }
}

function install(): void {
  const lockIn = (folder: string) => readFileSync(`${folder}/package-lock.json`, "utf8");
  const isInstalled =
    existsSync(`${INSTALLED}/node_modules/.package-lock.json`) && lockIn(INSTALLED) === lockIn(SOURCES);
  cpSync(SOURCES, INSTALLED, { recursive: true });
  if (!isInstalled)
    execFileSync("npm", ["ci", "--ignore-scripts", "--no-audit", "--no-fund"], { cwd: INSTALLED });
}

function streetOf(size: number, count: number) {
  const { roster, genesis, tieOrder } = paperStreet(size, "schedule").context;
  const members = roster.members.map(({ id }) => id);
  const rounds = Array.from({ length: count }, (_, round) => {
    const interval = intervalIndex(genesis.firstInterval + round);
    const energies = members.map((_, at) => energyOf(at, round));
    const positions = energies.map(([generated, consumed], at) =>
      positionOf({ member: members[at]!, generated: wh(BigInt(generated)), consumed: wh(BigInt(consumed)) }),
    );
    const { trades, signal } = balance({
      interval,
      positions,
      missing: [],
      tieOrder,
      mode: "islanded",
      standingOrders: [],
      feedInLimit: null,
      ineligible: new Set(),
    });
    const outcome = {
      trades: trades.map((trade) => [
        members.indexOf(trade.from),
        members.indexOf(trade.to),
        Number(trade.wh),
      ]),
      left: [signal.unmet, signal.unsold].map(Number),
    };
    return { interval, energies, outcome };
  });
  return {
    seed: `0x${toHex(genesis.seed)}`,
    ids: members.map((id) => `0x${toHex(memberIdBytes(id))}`),
    rounds,
  };
}
