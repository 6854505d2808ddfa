/** Describes a fake home's last settled interval, in a street whose homes have display names. */
import type { StatusView } from "../../../agent/api/status.ts";
import { type FakeHome, RUNNING } from "../browser/fakeHome.ts";
import { TARIFF } from "./fakeAgentView.ts";

export const NAMED: Partial<StatusView> = {
  name: "baeckerei",
  streetName: "Mühlweg",
  voters: { total: 4, quorum: 3, connected: 4 },
  displayNames: {
    baeckerei: "Bäckerei",
    "oak-1-sonnenhaus": "Oak 1 Sonnenhaus",
    "oak-3": "Oak 3",
    "oak-4": "Familie Müller-Öztürk",
  },
};

const SOLD_WH = { baeckerei: 500, "oak-3": 300, "oak-4": 200 };
const PRICES = { trade: "200000", supplierSells: "360000", supplierBuys: "80000", fee: "0" };

/** Returns the agent and the figures of a home with this energy, in a registered community. */
export function fakeDay(energyWh: Readonly<Record<string, number>>): Pick<FakeHome, "agent" | "figures"> {
  const steps = [{ from: RUNNING - 96, to: RUNNING + 192, policyVersion: 1, ...PRICES }];
  const terms = { currency: "EUR", supplierPaidBy: "homes", sharing: "registered", steps };
  const sold = Object.entries(SOLD_WH);
  return {
    agent: { tariff: async () => ({ ...TARIFF, ...terms }) },
    figures: {
      sums: async (edges) => ({
        schema: "edso.household-sums/1",
        isComplete: true,
        periods: edges.slice(1).map((to, at) => {
          const isLast = (edges[at] ?? 0) < RUNNING && RUNNING <= to;
          return { intervals: Number(isLast), missing: 0, energyWh: isLast ? energyWh : {}, coins: {} };
        }),
      }),
      street: async () => ({
        schema: "edso.household-street/1",
        isComplete: true,
        homes: [
          { name: "oak-1-sonnenhaus", gaveWh: 1_000, gotWh: 0, isSilent: false },
          ...sold.map(([name, gotWh]) => ({ name, gaveWh: 0, gotWh, isSilent: false })),
        ],
        neighbours: sold.map(([name]) => ({ name, isSilent: false })),
        tradedWh: 1_000,
        pairs: sold.map(([to, wh]) => ({ from: "oak-1-sonnenhaus", to, wh })),
      }),
      lines: async () => ({ schema: "edso.household-lines/1", lines: [], before: null }),
    },
  };
}
