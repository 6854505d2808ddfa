/** The treasurer enters the settings, the prices and the people. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ibanOf, OWN_IBAN } from "./bank.ts";
import { addDays, FIRST_DAY } from "./calendar.ts";
import { enrolmentOf, HOME_NAMES, typedPrices } from "./founding.ts";
import { listMembers } from "./operator.ts";
import type { Party } from "./oracle.ts";
import { CROWNS_PER_EURO, type Event, FLAT_RATE_PERCENT, type Terms, termsOn } from "./plan.ts";
import { command, signing, treasurerOf, type World } from "./world.ts";

/** Writes `bill.yaml` with the changes that are known up to a day. */
export async function writeBillSettings(world: World, upTo = FIRST_DAY): Promise<void> {
  const { isByRegisters, isNet, firstNumber, terms } = world.plan;
  const hasTariffs = world.kind === "community" && world.plan.has("tariffs");
  const [first, ...changes] = terms
    .filter(({ from, change }) => from <= upTo && change !== "time-zone")
    .map((one) => ({
      ...(one.change !== "start" && { from: one.from }),
      ...(one.change === "currency" && { formerCurrency: "CZK", exchangeRate: CROWNS_PER_EURO }),
      ...(world.kind === "community" && {
        buyerPrice: (one.trade + one.fee) / 1e6,
        sellerPrice: one.trade / 1e6,
      }),
      ...(hasTariffs && {
        tariffs: { Reduced: { buyerPrice: one.trade / 1e6, sellerPrice: (one.trade - one.fee) / 1e6 } },
      }),
      ...(isByRegisters && { price: one.fixedPrice / 1e6 }),
      taxPercent: { usual: one.taxPercent, ...(hasTariffs && { "flat-rate": FLAT_RATE_PERCENT }) },
      memberFee: one.memberFee / 1e6,
    }));
  const settings = {
    issuer: "Elm Street Energy\n1 Elm Street, 12345 Exampletown",
    iban: OWN_IBAN,
    creditorId: "DE98ZZZ09999999999",
    taxNumber: "DE123456789",
    basis: isByRegisters ? "registers" : "intervals",
    ...first,
    ...(isNet && { netPrices: true }),
    ...(firstNumber > 1 && { firstDay: FIRST_DAY, firstBill: `R-${firstNumber}` }),
    changes,
    ...(world.kind === "community" && { currency: termsOn(world.plan, upTo).currency }),
  };
  await writeFile(join(treasurerOf(world).directory, "bill.yaml"), JSON.stringify(settings));
  world.agents.noteEdit(treasurerOf(world));
}

export async function announce(world: World, terms: Terms): Promise<void> {
  await writeBillSettings(world, terms.from);
  if (terms.change === "tax" || world.kind === "community") return;
  const prices = Object.entries(typedPrices(terms)).flatMap(([name, value]) => [
    `--${name.replace(/[A-Z]/, (capital) => `-${capital.toLowerCase()}`)}`,
    value,
  ]);
  await command(world, [
    "tariff",
    "set",
    "--from",
    terms.from,
    "--currency",
    terms.currency,
    "--time-zone",
    terms.zone,
    ...prices,
    ...signing(world),
  ]);
}

/** Enters a party's name, address and bank details. On a site, this also records that it moves in. */
async function enter(world: World, party: Party): Promise<void> {
  const { account, name, home, from } = party;
  const letter = ["--name", name, "--address", `${home + 1} Elm Street, 12345 Exampletown`];
  await command(
    world,
    world.kind === "site"
      ? ["site", "move", `${HOME_NAMES[home]}`, "--to", account, "--on", from, ...letter, ...signing(world)]
      : ["street", "recipient", account, ...letter],
  );
  const mandate = party.hasMandate
    ? ["--mandate-id", `M-${account}`, "--mandate-date", addDays(FIRST_DAY, -1)]
    : [];
  const tax =
    party.taxStatus !== "private"
      ? ["--tax-status", party.taxStatus, "--tax-from", from, "--tax-number", `DE12345${account}`]
      : [];
  await command(world, ["sepa", "details", account, "--iban", ibanOf(party), ...mandate, ...tax]);
}

export async function move(
  world: World,
  { home, first, vacantDays }: Event & { kind: "move" },
): Promise<void> {
  const name = `${HOME_NAMES[home]}`;
  if (world.kind === "community")
    return listMembers(
      world,
      world.parties.filter((party) => party.home === home && party.to === first),
    );
  if (world.kind === "street")
    return void (await command(world, ["admin", "revoke", name, ...signing(world)]));
  if (vacantDays > 0)
    await command(world, ["site", "move", name, "--to", "vacant", "--on", first, ...signing(world)]);
  for (const party of world.parties)
    if (party.home === home && party.from === addDays(first, vacantDays)) await enter(world, party);
}

/** In a street, a new household is admitted so that it is a member from its first day, on which the treasurer enters it. */
export async function welcome(world: World): Promise<void> {
  const arrivals = world.parties.filter(({ from }) => from === world.today);
  if (world.kind === "community") return arrivals.length > 0 ? listMembers(world, arrivals) : undefined;
  for (const party of world.parties) {
    if (party.from === world.today && (world.kind === "street" || party.from === FIRST_DAY))
      await enter(world, party);
    if (party.from !== addDays(world.today, 1) || world.kind === "site") continue;
    const enrolment = await enrolmentOf(`${HOME_NAMES[party.home]}`, party.account);
    world.ledger.submit({ kind: "roster", change: { kind: "admit", enrolment, isVoter: true } });
  }
}
