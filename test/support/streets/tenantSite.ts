/** A lone site with one tenant, who uses 100 Wh in each quarter of an hour and pays a standing charge of 0.40 a day. */
import { accountNumbered } from "../../../agent/core/market/siteAccount.ts";
import { microCoins } from "../../../agent/core/units.ts";
import { MemorySite, QUARTER_MS, signedByRegulator } from "../../rigs/site/memorySite.ts";
import { FIRST_INTERVAL } from "../ledger/chainBuilder.ts";
import { testPolicy } from "../ledger/testPolicy.ts";
import { moveOf, steps } from "./prepaidSite.ts";

/** Returns the running site after the tenant has moved in. */
export async function tenantSite() {
  const flat = {
    name: "flat-1",
    kind: "flat" as const,
    serial: "f1",
    importWh: 0,
    exportWh: 0,
    isSilent: false,
  };
  const policy = testPolicy(FIRST_INTERVAL, { standingCharge: microCoins(400_000n) });
  const site = new MemorySite([flat], { mode: "grid-tied", policies: [signedByRegulator(policy)] });
  const pass = async (count: number) => {
    for (let at = 0; at < count; at += 1) {
      flat.importWh += 100;
      await site.pass();
    }
  };
  await site.start("gateway");
  await pass(2);
  const meters = [{ serial: "f1", role: "consumption", fuel: null }] as const;
  const listed = [{ name: flat.name, kind: flat.kind, meters, ratingW: 11_000 }];
  await site.submit({
    kind: "roster",
    change: { kind: "points", gateway: site.gateways.gateway.id, listed, retired: [] },
  });
  await pass(3);
  await site.submit(steps(moveOf(flat.name, 1, FIRST_INTERVAL + 8)));
  await pass(7);
  const state = () => site.agent!.ledger.state;
  return {
    site,
    pass,
    state,
    balance: () => state().money.accounts.get(accountNumbered(1)),
    /** Returns by how many intervals the ledger is ahead of the clock. This is 0 while the ledger keeps up. */
    intervalsAhead: () => state().nextInterval - Math.floor(site.clock.nowMs() / QUARTER_MS),
  };
}
