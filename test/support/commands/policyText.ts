/** A valid policy file in which a test can replace each line. */

const LINES: Readonly<Record<string, string>> = {
  microgrid: "test-street",
  version: "1",
  intervalSeconds: "900",
  timeZone: "Europe/Vienna",
  from: "2027-01-04",
  to: "2027-01-06",
  tariff: `
  - { from: "00:00", trade: 0.13, supplierSells: 0.22, supplierBuys: 0.07 }
  - { from: "06:00", trade: 0.18, supplierSells: "0.300001", supplierBuys: 0.08 }
  - { from: "21:00", trade: 0.13, supplierSells: 0.22, supplierBuys: 0.07 }`,
  floor: "0.05",
  cap: "0.4",
  creditLimit: "10",
  fee: "0.003",
  mixTarget: "{ solar: 400, wind: 250 }",
  carbonGrams: "{ grid-mix: 380 }",
  carbonRate: "0.05",
};

/** Returns the file with its lines changed by key. An empty text removes a line. */
export function policyFileText(changes: Readonly<Record<string, string>> = {}): string {
  return Object.entries({ ...LINES, ...changes })
    .filter(([, value]) => value !== "")
    .map(([key, value]) => `${key}: ${value}\n`)
    .join("");
}
