/**
 * Explains why a prepared card's gateway has no network, for somebody who can only read status.txt. The text does not
 * say whether the gateway's own network is open, because the file would then be rewritten every two minutes.
 */
import { join } from "node:path";
import { HOTSPOT_PAGE, readHotspot, type WifiCause } from "../../agent/core/installation/wifi.ts";
import type { NetworkFacts } from "../bootPartition/networkFacts.ts";
import type { Problem } from "../bootPartition/refusal.ts";
import { textIfAny } from "../bootPartition/smallFiles.ts";
import { knownProfiles, type Profile } from "./profiles.ts";
import { HOTSPOT_SETTINGS, type KeptState, readState } from "./storedFiles.ts";

type Explanation = { readonly why: string; readonly next?: string };

const CHECK_DHCP = "check that the router's DHCP server is on, and that the router admits new devices";
const NO_ADDRESS = "the gateway has no network address";
const BY_CARD = "fill in [wifi] in edso.toml next to this file";
const NOT_KNOWN: Explanation = {
  why: "the gateway is still trying it, and knows the cause after about a minute",
};
const CAUSES: Readonly<Record<WifiCause, Explanation>> = {
  "no-adapter": {
    why: "no Wi-Fi adapter was found: the board has none, or its firmware is missing",
    next: "plug in a network cable",
  },
  "radio-off": { why: "the Wi-Fi radio is turned off", next: `${BY_CARD}, which turns it on` },
  "not-found": { why: "the network was not found: it has another name, is off or is too far away" },
  unsupported: {
    why: "the network does not accept WPA2 or WPA3 with a password",
    next: "set the router to WPA2 or to WPA2 + WPA3, or plug in a cable",
  },
  refused: {
    why: "the network is in range, but it refused the gateway, usually because the password is wrong",
  },
  "no-address": {
    why: "the gateway has joined the network, but was not assigned an address",
    next: CHECK_DHCP,
  },
  interrupted: { why: "the attempt to join it was interrupted" },
};

/** Returns the problems of the network. A gateway without an address always has one. */
export function preparedCardNetworkProblems(
  root: string,
  { addresses, hasCable }: NetworkFacts,
): readonly Problem[] {
  const [preferred] = knownProfiles(root);
  const state = readState(root);
  if (addresses.length > 0) return failedChangeProblems(state, preferred);

  const { failure } = state;
  const remedy = `${BY_CARD}${byPhone(root)}`;
  const cable = {
    what: NO_ADDRESS,
    why: "a network cable is connected, but no router has assigned an address",
  };
  const problems: Problem[] = hasCable ? [{ ...cable, next: CHECK_DHCP }] : [];
  if (preferred !== undefined)
    return [
      wifiProblem(failure?.name ?? preferred.name, failure ? CAUSES[failure.cause] : NOT_KNOWN, remedy),
      ...problems,
    ];

  const why = "no network cable is connected, and no Wi-Fi network is set up";
  return hasCable ? problems : [{ what: NO_ADDRESS, why, next: `plug in a cable, or ${remedy}` }];
}

/** A profile from the card stays the preferred one when it fails, while the gateway returns to its earlier one. */
function failedChangeProblems(
  { change, joined, profile }: KeptState,
  preferred: Profile | undefined,
): readonly Problem[] {
  if (change === null || change.name !== preferred?.name || profile === preferred.path) return [];
  const { name, outcome } = change;
  if (outcome === "trying" || outcome === "joined") return [];

  const problem = wifiProblem(name, CAUSES[outcome], BY_CARD);
  const what = `the new settings for Wi-Fi "${name}" do not work, so the gateway uses the earlier ones`;
  return [name === joined ? { ...problem, what } : problem];
}

function wifiProblem(name: string, { why, next }: Explanation, remedy: string): Problem {
  return { what: `the gateway is not connected to Wi-Fi "${name}"`, why, next: next ?? remedy };
}

/** Every user of the gateway can read status.txt, so it has no password. */
function byPhone(root: string): string {
  const hotspot = readHotspot(textIfAny(join(root, HOTSPOT_SETTINGS)) ?? "");
  if (hotspot === null) return "";
  return `; or leave the gateway on for ten minutes, join its own Wi-Fi network ${hotspot.name} with the password from its label or handover sheet, and open ${HOTSPOT_PAGE}`;
}
