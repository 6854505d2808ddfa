/** Formats the surplus signal for `edso status` and `edso surplus`. */
import type { BoostRelayView } from "../../api/boostRelay.ts";
import type { SurplusView } from "../../api/surplus.ts";
import type { NoGrantReason } from "../../core/surplus/reasons.ts";

const REASONS: Readonly<Record<NoGrantReason, string>> = {
  off: "the signal is off",
  "not-admitted": "this gateway is not a member",
  islanded: "the street is islanded",
  "clock-unset": "the clock is not set",
  "no-neighbour": "no other gateway is connected",
  curtailed: "a curtailment order limits this home's consumption",
  "feed-in": "the street is asked to feed in",
  unregistered: "the street is not a registered community, so the supplier bills the neighbours' surplus",
  "no-credit": "the home has reached its credit limit",
  restricted: "the home's source restriction excludes some of the neighbours' energy",
  "ledger-behind": "the ledger has no recent interval",
  "meter-stale": "the meter has given no current power",
  "claims-off": "claims are off",
  "no-claim": "no device claims power",
  battery: "the home's battery would supply the power",
  unused: "the device did not use its last grant, and waits for 30 minutes",
  overdrawn: "the device draws more than its grant",
  queued: "other devices are ahead",
  "no-surplus": "the street has too little to spare",
};
const RELAY_WAITS: Readonly<Record<NonNullable<BoostRelayView["waitsFor"]>, string>> = {
  "start-delay": "it closes if the power lasts",
  "min-rest": "it is resting",
  "stop-delay": "it opens unless the power returns",
  "min-run": "it is completing its minimum run time",
};
const INDENT = " ".repeat(15);

/** Returns the lines of `edso status`. */
export function surplusLines(view: SurplusView): readonly string[] {
  if (view.reason === "off") return ["  surplus      off"];
  return [
    `  surplus      ${consentText(view)}; ${grantText(view)}`,
    ...limitLines(view).map((line) => INDENT + line),
  ];
}

/** Returns the line of `edso status` for the boost relay, if there is one. */
export function boostRelayLines(view: BoostRelayView | undefined): readonly string[] {
  if (view === undefined) return [];
  const { device, isClosed, isDrawing, waitsFor, failure } = view;
  const position = isClosed
    ? `closed, and the device ${isDrawing ? "draws power" : "draws nothing"}`
    : "open";
  const notes = [waitsFor && RELAY_WAITS[waitsFor], failure && `the board fails with ${failure}`];
  return [`  relay        ${device}: ${[position, ...notes].filter(Boolean).join("; ")}`];
}

/** Returns the text of `edso surplus`. */
export function surplusText(view: SurplusView): string {
  const { fixed, streetSpareW, ownSpareW, neighbours, devices } = view;
  const set = fixed.map((name) => `The configuration sets surplus.${name} to ${view.consent[name]}.`);
  if (view.reason === "off")
    return ["The surplus signal is off. `edso surplus on` turns it on.", ...set, ""].join("\n");
  const row = (label: string, text: string) => `${label.padEnd(12)} ${text}`;
  return [
    row("signal", consentText(view)),
    row("street", balanceText(streetSpareW)),
    row("this home", balanceText(ownSpareW)),
    row("neighbours", `${neighbours.heard} with a current note, ${neighbours.claiming} claiming`),
    row("advice", grantText(view)),
    ...devices.map((one) =>
      row(
        `  ${one.device}`,
        `claims ${one.minW} to ${one.maxW} W and draws ${one.powerW} W; ${grantText(one)}`,
      ),
    ),
    ...limitLines(view),
    ...set,
    "",
  ].join("\n");
}

function consentText({ consent: { claims, sharesPower } }: SurplusView): string {
  return `on, ${claims && sharesPower ? "claims and shares its power" : claims ? "claims only" : "shares its power only"}`;
}

function grantText({ grantW, reason }: Pick<SurplusView, "grantW" | "reason">): string {
  // A newer agent may give a reason that this release does not know.
  return reason === null ? `${grantW} W granted` : `no grant, because ${REASONS[reason] ?? reason}`;
}

function balanceText(spareW: number | null): string {
  if (spareW === null) return "unknown";
  return spareW < 0 ? `lacks ${-spareW} W` : `${spareW} W to spare`;
}

function limitLines({ neighbours: { notForwardedBy = [] } }: SurplusView): readonly string[] {
  if (notForwardedBy.length === 0) return [];
  return [`Notes may not reach every neighbour until edso is updated on ${notForwardedBy.join(", ")}.`];
}
