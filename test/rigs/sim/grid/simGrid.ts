/** Submits valid and invalid grid instructions, offers and source restrictions in mode "grid". */

import type { GridRequest } from "../../../../agent/core/grid/gridRequest.ts";
import { gridOf } from "../../../../agent/core/grid/gridState.ts";
import {
  type InstructionContent,
  instructionSignBytes,
  partyOf,
} from "../../../../agent/core/grid/instruction.ts";
import { holderOf } from "../../../../agent/core/ledger/state/successions.ts";
import { chainIdOf } from "../../../../agent/core/membership/genesis.ts";
import { intervalIndex, pricePerKwh, wh } from "../../../../agent/core/units.ts";
import { simTransaction } from "../censorship.ts";
import { type Draw, drawFor } from "../draw.ts";
import type { Gateway } from "../gateway.ts";
import { keyOf, type SimStreet } from "../street.ts";
import { submitAsAdmin } from "../submitAsAdmin.ts";
import type { World } from "../world.ts";

const FUELS = ["solar", "diesel", "wind"] as const;
/** These range from zero, through a home's typical energy, to more than any street can carry. */
const ENERGIES = [0n, 300n, 300n, 1_500n, 1_500n, 2_500n, 10n ** 9n];
/** This exceeds the smallest offer, which is therefore refused. */
const LEAST_WH = 500n;
const WRONG_SHARE = 0.08;

/** Schedules the submissions. Call it before the run begins. */
export function startGridWishes(world: World): void {
  const { scenario, street, gateways } = world;
  const draw = drawFor(scenario.seed, "grid wishes");
  const wish = () => {
    world.after(draw.within(0.05, 0.3) * scenario.intervalMs, wish);
    const gateway = draw.one(gateways);
    if (!gateway.isAdmitted) return;
    const request = draw.one([drawnWord, drawnWord, drawnOffer, drawnOffer, drawnCondition])(
      draw,
      gateway,
      street,
    );
    const content = { kind: "grid", request } as const;
    if ((request.kind === "word") !== draw.chance(WRONG_SHARE)) submitAsAdmin(street, gateway, () => content);
    else gateway.submit((sequence) => simTransaction(gateway, sequence, content));
  };
  wish();
}

function drawnWord(draw: Draw, { life }: Gateway, street: SimStreet): GridRequest {
  const { state } = life.ledger;
  const from = intervalIndex(state.nextInterval + draw.integer(3, 5));
  const span = { from, to: intervalIndex(from + draw.integer(0, 8)) };
  const call = { kind: "call", spans: [{ ...span, wh: energy(draw), price: price(draw) }] } as const;
  const content = draw.one<InstructionContent>([
    call,
    call,
    gridOf(state).supplierKey === null
      ? { kind: "supplier", key: keyOf(draw.one(["supplier", "regulator"])) }
      : {
          kind: "supply",
          spans: [{ ...span, deficit: energy(draw), sells: price(draw), buys: price(draw) }],
        },
  ]);
  const party = partyOf(content);
  const word = { ...content, number: gridOf(state).words[party] + 1 };
  const own = party === "supplier" ? keyOf(party) : holderOf(street.context.genesis, state, party);
  const key = draw.chance(WRONG_SHARE) ? keyOf("grid-admin") : own;
  const signature = street.signWith(key, instructionSignBytes(chainIdOf(street.context.genesis), word));
  return { kind: "word", signed: { word, signature } };
}

function drawnOffer(draw: Draw, { options }: Gateway): GridRequest {
  const fuel = options.member.enrolment.body.meters[0]?.fuel ?? draw.one(FUELS);
  const always = { total: null, from: intervalIndex(0), to: null };
  const offer = {
    action: "run",
    fuel,
    wh: energy(draw),
    price: pricePerKwh(price(draw) / 2n),
    ...always,
  } as const;
  return { kind: "offer", offer: offer.price % 2n === 0n ? { ...offer, least: wh(LEAST_WH) } : offer };
}

function drawnCondition(draw: Draw): GridRequest {
  const area = draw.one([null, null, "north", "south", "nowhere"]);
  return { kind: "condition", condition: { fuels: draw.some(FUELS, draw.integer(0, 2)), area } };
}

function energy(draw: Draw) {
  return wh(draw.one(ENERGIES));
}

function price(draw: Draw) {
  return pricePerKwh(BigInt(draw.integer(0, 600_000)));
}
