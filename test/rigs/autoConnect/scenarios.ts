/** The streets that the rig founds, and what happens to them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { StatusView } from "../../../agent/api/status.ts";
import { eventually } from "../../support/base/until.ts";
import { PROGRAM } from "../chaos/program.ts";
import { HomeProcess } from "../homes/process.ts";
import type { Site } from "./home.ts";
import { cutOff } from "./internet.ts";
import type { Street } from "./street.ts";

export const SCENARIOS = {
  street: { kinds: ["nat", "nat", "cgnat", "cgnat", "symmetric"], run: usualStreet },
  symmetric: { kinds: ["symmetric", "symmetric", "symmetric"], run: symmetricStreet },
} as const;

/** The time within which a street must have its quorum back. */
const RECOVERY_SECONDS = 120;
/** After a power cut, a router needs longer to get online than a gateway needs to start. */
const ROUTER_START_MS = 40_000;
/** Several times as long as a router remembers an idle flow, and as a gateway waits for a silent link. */
const DHT_LOSS_MS = 150_000;

async function usualStreet(street: Street, { lab }: Site): Promise<void> {
  const { homes } = street;
  const recovers = async (event: string) => {
    const { quorumSeconds, allSeconds } = await street.settles();
    const text = `${event}: a quorum settles after ${quorumSeconds} s, and every home after ${allSeconds} s`;
    street.check(quorumSeconds <= RECOVERY_SECONDS, text);
    await street.completes();
  };
  await inviteAll(street);

  await lab.readdressAll();
  await recovers("every public address changes");

  await Promise.all(homes.map((home) => home.killAgent()));
  await lab.readdressAll();
  for (const { number } of homes) await lab.plug(number, false);
  for (const home of homes) home.startAgent();
  await sleep(ROUTER_START_MS);
  for (const { number } of homes) await lab.plug(number, true);
  await recovers("the routers are back after a power cut");

  await cutOff(lab, "whole DHT");
  await linksSurvive(street);

  await Promise.all(homes.map((home) => home.killAgent()));
  await cutOff(lab, "bootstrap node");
  await lab.readdressAll();
  for (const home of homes) home.startAgent();
  await recovers("all gateways start with new addresses and without the bootstrap node");
}

async function symmetricStreet(street: Street, { lab, directory, stops }: Site): Promise<void> {
  const [founder, second] = street.homes;
  const refusal = await second?.join(await founder.invite(second));
  street.check(/relay/.test(refusal ?? ""), `the wizard says: ${refusal}`);

  const logFile = join(directory, "relay.log");
  const args = ["relay", join(founder.data, "genesis.cbor"), "--data", join(directory, "relay")];
  const relay = new HomeProcess({ inside: lab.inside("internet"), program: PROGRAM, args, logFile });
  relay.start();
  stops.push(() => relay.stop());
  const peerId = () => /\/p2p\/\w+/.exec(readFileSync(logFile, "utf8"))?.[0];
  await eventually("the relay runs", async () => peerId() !== undefined);
  await founder.setRelay(`${lab.relayAddress}${peerId()}`);
  await street.until("the founder runs again", (all) => all.length > 0);
  await inviteAll(street);

  await Promise.all(street.homes.map((home) => home.setRelay(null)));
  const advised = (all: readonly StatusView[]) =>
    all.filter(({ reach }) => reach?.some(({ code }) => code === "REACH_RELAY_NEEDED"));
  const seconds = await street.until(
    "the advice to use a relay",
    (all) => advised(all).length === street.homes.length,
  );
  street.check(true, `without the relay, every home is told to use one after ${seconds} s`);
}

/** Lets the founder invite every other home, and waits until all take part. */
async function inviteAll(street: Street): Promise<void> {
  const [founder, ...invited] = street.homes;
  for (const home of invited) {
    const code = await founder.invite(home);
    const sinceMs = Date.now();
    const refusal = await home.join(code);
    if (refusal !== null) throw new Error(`${home.name} cannot join: ${refusal}`);
    street.check(true, `${home.name} joins in ${Math.round((Date.now() - sinceMs) / 1000)} s`);
  }

  await founder.closeWizard();
  street.check(true, `all agree on a block with every home's reading ${await street.completes()} s later`);
}

/** Checks that no link closes for a while, and that the street then still settles. */
async function linksSurvive(street: Street): Promise<void> {
  const open = new Set<string>();
  const lost = new Set<string>();
  const endMs = Date.now() + DHT_LOSS_MS;
  await street.until("the end of the wait", (all) => {
    for (const { name, neighbours = [] } of all)
      for (const neighbour of neighbours) {
        const link = [name, neighbour.name].join(" to ");
        if (neighbour.state === "connected") open.add(link);
        else if (open.has(link)) lost.add(link);
      }
    return Date.now() > endMs;
  });

  await street.settles();
  const text = `without the DHT for ${DHT_LOSS_MS / 1000} s, ${lost.size / 2} of ${open.size / 2} links close`;
  street.check(open.size > 0 && lost.size === 0, `${text}, and every home settles`);
}
