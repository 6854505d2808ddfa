/** Takes one gateway off the network while it keeps metering, so that its readings are settled late. */
import * as assert from "uvu/assert";
import type { StreetInfoView } from "../../../agent/api/streetInfo.ts";
import { OwnNetwork } from "../../support/processes/ownNetwork.ts";
import { type MixedStreet, WITNESS } from "./mixedStreet.ts";
import { ALL } from "./steps.ts";

const LATE_READINGS = 3;
/** A gateway that has returned delivers its readings within this many blocks. */
const MOST_BLOCKS_AFTER = 20;

/** Checks that all gateways have the same blocks, from before the outage until the readings are settled. */
export async function surviveOutage(street: MixedStreet, name: string, program: string): Promise<void> {
  const { members } = await street.ask<StreetInfoView>(WITNESS, "charter");
  const { address } = members.find((member) => member.name === name)!;
  const from = await street.height();

  const network = await OwnNetwork.open();
  try {
    await street.isolate(name, program, network);
    // The first interval after a start has no measured reading, and one more may still be on time.
    await street.status(name, ({ outboxReadings }) => outboxReadings >= LATE_READINGS + 2);
    await street.block((await street.height()) + 2);
    await street.install(name, program);
  } finally {
    await network.close();
  }

  const last = (await street.height()) + MOST_BLOCKS_AFTER;
  let late = 0;
  let at = from;
  for (; late < LATE_READINGS; at += 1) {
    assert.ok(at <= last, `only ${late} readings of ${name} were settled late`);
    const readings = (await street.block(at, ALL)).body.late.map(({ signed }) => signed.reading);
    late += readings.filter(
      ({ member, content }) => member === address && content.kind === "measured",
    ).length;
  }
  console.log(
    `${name} was offline with ${program}; all agree on blocks ${from} to ${at - 1}, with ${late} late readings`,
  );
}
