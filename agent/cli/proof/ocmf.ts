/**
 * `edso proof ocmf`: exports settled register values in OCMF, the format that EV charging software verifies.
 * The gateway signs them again for this purpose.
 */

import { join } from "node:path";
import { Command } from "commander";
import { KEYS_DIRECTORY } from "../../app/backup/contents.ts";
import { AppError } from "../../app/failures/appError.ts";
import { isFinal } from "../../app/ledger/lateReadings.ts";
import { keptState } from "../../app/ledger/reader/states.ts";
import type { OpenLedger } from "../../app/ledger/source.ts";
import { configOf } from "../../app/meters/checkedConfig.ts";
import {
  type LabelledMeter,
  type OcmfGateway,
  ocmfDataSet,
  ocmfPayloads,
  ocmfXml,
} from "../../app/proofs/ocmfDataSets.ts";
import { ownBlocks } from "../../app/proofs/ownBlocks.ts";
import { householdLedger } from "../../app/statements/householdLedger.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { equalBytes, toHex } from "../../core/bytes.ts";
import { periodOfReading, readingsIn } from "../../core/ledger/proofs/shownFacts.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import { signingKeysOf } from "../../core/ledger/reports/streetHistory.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { SwapStatement } from "../../core/ledger/state/transaction.ts";
import { type MemberId, memberIdOf } from "../../core/membership/address.ts";
import { resolveAliases } from "../../core/membership/aliases.ts";
import type { EnrolledMeter } from "../../core/membership/enrolment.ts";
import { rosterOf } from "../../core/membership/roster.ts";
import type { Reading } from "../../core/metering/reading.ts";
import { publicKeyDer } from "../../core/signature.ts";
import { withLedger } from "../ledger/ledger.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { type PeriodFlags, timeOf, wantedPeriod, withPeriod } from "../shared/options/period.ts";

type Flags = GatewayFlags &
  PeriodFlags & { readonly member?: string; readonly each?: boolean; readonly json?: boolean };

/** A member's readings for a period in time order, and its meter swaps since the start of that period. */
type ReadingsAndSwaps = { readonly readings: readonly Reading[]; readonly swaps: readonly SwapStatement[] };

export function ocmfCommand(dependencies: MeterDependencies): Command {
  return withPeriod(withGateway(new Command("ocmf")))
    .description("export a period's start and end readings as signed OCMF XML")
    .option("--member <name>", "metering point of this gateway (default: the gateway itself)")
    .option("--each", "export data sets for each reading instead of the whole period")
    .option("--json", "print as JSON")
    .action((flags: Flags) =>
      withLedger(flags, "agent-first", dependencies, (source, context) =>
        print({ source, context }, flags, dependencies),
      ),
    );
}

async function print(ledger: OpenLedger, flags: Flags, dependencies: MeterDependencies): Promise<void> {
  const { genesis } = ledger.context;
  const config = configOf(flags, dependencies);
  const name = flags.member ?? config.name;
  const wanted = wantedPeriod(flags, timeOf(flags, dependencies, "UTC"), genesis, dependencies.nowMs());
  const { keys, book, period } = await householdLedger(ledger, name, wanted);
  const identity = await dependencies.loadIdentity(join(config.dataDirectory, KEYS_DIRECTORY));
  const own = [...book.households].find(
    ([id]) => keys.has(id) && signingKeysOf(book, id).some((key) => equalBytes(key, identity.publicKey)),
  );
  if (own === undefined) throw new AppError("OCMF_NOT_OWN", { member: name });
  const [member, enrolled] = own;
  const { readings, swaps } = await readingsAndSwapsOf(ledger, member, period);
  const id = memberIdOf(identity.publicKey);
  const point = member === id ? undefined : enrolled.name;
  const configured = config.lines.flatMap(({ meters }) => meters.filter((meter) => meter.point === point));
  const meterAt = labels(enrolled.meters, configured, swaps);
  const gateway = { id, version: dependencies.version, intervalMs: genesis.intervalMs, meterAt };
  const groups = flags.each === true ? readings.map((reading) => [reading]) : [readings];
  const dataSets: string[] = [];
  // Everything else that this key signs starts with "EDSO/" and never with a brace, so this signature cannot
  // be mistaken for another.
  for (const payload of groups.flatMap((group) => ocmfPayloads(group, gateway)))
    dataSets.push(ocmfDataSet(payload, await identity.sign(new TextEncoder().encode(payload))));
  if (dataSets.length === 0)
    throw new AppError("PROOF_NO_FACT", { why: `${name} has no settled meter readings in that period` });
  const publicKey = toHex(publicKeyDer(identity.publicKey));
  await dependencies.terminal.write(
    flags.json === true
      ? `${JSON.stringify({ schema: "edso.ocmf/1", publicKey, dataSets })}\n`
      : ocmfXml(dataSets, publicKey),
  );
}

/**
 * Collects a member's readings and swaps. It reads beyond the period while a late reading can still arrive,
 * or while a later swap may reveal which meter was installed.
 */
async function readingsAndSwapsOf(
  ledger: OpenLedger,
  member: MemberId,
  period: Period,
): Promise<ReadingsAndSwaps> {
  const readings: Reading[] = [];
  const swaps: SwapStatement[] = [];
  const isWanted = (reading: Reading) =>
    reading.member === member && periodOfReading(reading).from >= period.from && reading.interval < period.to;
  const head = await ledger.source.head();
  const newest = head && (await keptState(ledger, head.height));
  const serialsIn = ({ roster }: LedgerState) =>
    String(
      rosterOf(ledger.context.genesis, roster)
        .byId.get(member)
        ?.meters.map(({ serial }) => serial),
    );
  for await (const { inclusionProof, state } of ownBlocks(ledger, new Set([member]), period.from)) {
    const { body } = inclusionProof.block;
    readings.push(
      ...readingsIn(body)
        .map(({ reading }) => reading)
        .filter(isWanted),
    );
    for (const { signer, content } of body.transactions.map(({ signed }) => signed.transaction))
      if (signer === member && content.kind === "meter-swap")
        swaps.push({ ...content, oldSerial: resolveAliases(ledger.context.genesis, content.oldSerial) });
    const after = await state();
    if (after && newest && isFinal(after, [member], period) && serialsIn(after) === serialsIn(newest)) break;
  }
  return { readings: readings.sort((one, other) => one.interval - other.interval), swaps };
}

function labels(
  enrolled: readonly EnrolledMeter[],
  configured: readonly LabelledMeter[],
  swaps: readonly SwapStatement[],
): OcmfGateway["meterAt"] {
  const found = enrolled.map((meter) => configured.find(({ serial }) => serial === meter.serial));
  return (place, interval) => {
    const role = enrolled[place]?.role;
    const meter = found[place] ?? configured.find((one) => one.role === role && !found.includes(one));
    if (meter === undefined) throw new AppError("OCMF_NOT_OWN", { role: role ?? null });
    const later = swaps.find(({ swap }) => swap.meter === place && swap.interval >= interval);
    return { ...meter, serial: later?.oldSerial ?? meter.serial };
  };
}
