/** The setup state that is sent to the browser. Every device receives the same state. */

import type { AdmissionView, JoiningHome } from "../api/joining.ts";
import type { Observation } from "../core/installation/observation.ts";
import type { DisplayNames } from "../core/membership/displayName.ts";
import type { CounterFinding } from "../core/metering/counterTest.ts";
import type { SignFinding } from "../core/metering/signCheck.ts";
import type { CharacterSettings } from "../ports/commissioning.ts";
import type { FoundingState, Neighbour } from "../ports/founding.ts";
import type { ModelNames } from "./modelNames.ts";
import type { PricePreview } from "./prices/priceViews.ts";
import type { TermsRequest } from "./requestSchemas.ts";

/** The extent of a scan: common settings and addresses only, or all of them. */
export type Sweep = "short" | "full";

/** The progress of the scan for meters. */
export type ScanState =
  | { readonly kind: "idle" }
  | {
      readonly kind: "running";
      readonly sweep: Sweep;
      readonly asked: number;
      readonly toAsk: number;
      readonly secondsLeft: number | null;
    }
  | {
      readonly kind: "done";
      readonly sweep: Sweep;
      readonly isComplete: boolean;
      /** Present if a network address was scanned, and no meter was found there. */
      readonly unanswered?: { readonly address: string; readonly isReachable: boolean };
    }
  | { readonly kind: "failed"; readonly sweep: Sweep; readonly code: string; readonly port: string };

/**
 * What is known about the keys of a meter that encrypts its telegrams. The keys themselves are never sent to a
 * browser.
 */
export type KeyState =
  | "missing"
  | "checking"
  | "wrong"
  | "authentication-missing"
  | "authentication-wrong"
  | "authentication-unused"
  | "accepted";

/** What is known about a device on the network that has not given any meter yet. */
export type DeviceState =
  | "announced"
  | `${"needs" | "wrong"}-${"password" | "token"}`
  | "api-disabled"
  | "no-counter"
  | "unknown"
  | "unreachable";

/** A device that has announced itself, or whose address was typed. Its password is never sent to a browser. */
export type NetworkDevice = {
  /** The address to scan. */
  readonly id: string;
  readonly maker: string | null;
  /** The name that it announces. */
  readonly name: string | null;
  readonly address: string;
  readonly state: DeviceState;
};

/** A meter that a scan has found, with its current values. */
export type FoundMeter = {
  /** Stays the same as long as the meter keeps its port and unit id. */
  readonly id: string;
  readonly port: string;
  readonly settings: CharacterSettings;
  readonly unitId: number;
  /** True if `unitId` is one of several channels of a device that is read over HTTP. */
  readonly isChannel?: boolean;
  /** The possible models, most likely first. Empty if the device is not supported. */
  readonly kinds: readonly {
    readonly id: string;
    readonly name: string;
    readonly names: ModelNames;
    /** What the installer of this model needs to know, in English. */
    readonly cautions?: readonly string[];
  }[];
  /** What an M-Bus device measures, such as `electricity` or `heat`. */
  readonly mbusMedium?: string;
  /** The serial number that the meter reports, or null if the installer has to enter it. */
  readonly serial: string | null;
  /** Positive for import. Null if unknown. */
  readonly powerW: number | null;
  readonly importWh: number | null;
  readonly exportWh: number | null;
  /** The time since the power was read, or null if it has never been read. */
  readonly ageSeconds: number | null;
  /** Whether the power is consistent with the energy registers. */
  readonly finding: SignFinding["kind"];
  /** Whether the counters of the first of `kinds` are usable and agree with the power. Absent until it is read. */
  readonly counters?: CounterFinding["kind"] | "unusable";
  /** The last reads with the first of `kinds`. The browser judges them, because only it knows the chosen role. */
  readonly observations?: readonly Observation[];
  /** What those reads say about the meter's settings, in English. */
  readonly notes?: readonly string[];
  /** The error code of the last read, or null if it succeeded. */
  readonly problem: string | null;
  /** Present only for a meter that encrypts its telegrams. */
  readonly key?: KeyState;
  /** For a format that edso does not read, or for a noisy bus: the cause and what to do, in English. */
  readonly hint?: string | undefined;
};

/** The agent's status as the wizard shows it. Energy and money appear only on the dashboard. */
export type AgentState = {
  /** The current members, including those that joined later. */
  readonly homes?: readonly string[] | undefined;
  /** The homes that were recently invited or admitted on this gateway. */
  readonly joining?: readonly JoiningHome[] | undefined;
  /** Present while this home is accepted but not a member yet. */
  readonly admission?: AdmissionView | undefined;
  /** True if this home's membership has ended. */
  readonly hasLeft?: boolean;
  /** The number of blocks in the ledger. */
  readonly height: number;
  readonly isClockSet: boolean;
  readonly hasRefusedChange?: boolean;
  readonly hasPrices?: boolean | undefined;
  readonly meters: readonly {
    readonly role: string;
    readonly serial?: string | undefined;
    readonly powerW: number | null;
    readonly ageSeconds: number | null;
  }[];
  /** The number of connected gateways, out of `others`. */
  readonly connected: number;
  readonly others: number;
};

/** The gateway's time, and whether it may sign with it. */
export type ClockState = { readonly nowMs: number; readonly isSet: boolean };

/** An invitation whose code (in hexadecimal) only the requesting browser can decrypt. */
export type SealedInvitation = Readonly<Record<"name" | "validUntil" | "sealedCode", string>>;

/** The complete state of the setup wizard. */
export type PageState = {
  /** This computer's name on the network. */
  readonly hostname: string;
  readonly place: FoundingState;
  readonly clock: ClockState;
  readonly displayNames: DisplayNames;
  /** The street's name as it was typed, or null if only its id is known. */
  readonly streetName: string | null;
  /** Whether the gateway may ask the router for a port. It is false unless the home is waiting for a street. */
  readonly mayOpenPort: boolean;
  /** The serial ports that may have meters. */
  readonly ports: readonly string[];
  readonly scan: ScanState;
  readonly meters: readonly FoundMeter[];
  readonly devices: readonly NetworkDevice[];
  /** The settings of the street that is being created here, or null if none have been chosen. */
  readonly terms: TermsRequest | null;
  /** The prices that follow from `terms`. Null if there are none, and once the street exists. */
  readonly firstPrices: PricePreview | null;
  readonly neighbours: readonly Neighbour[];
  /** True while the encrypted admin key is on the gateway, until the installer confirms that it is saved. */
  readonly hasUnsavedKey: boolean;
  /** Null if the agent is not responding. */
  readonly agent: AgentState | null;
  /**
   * The owner code for the installer to hand over. Null before joining a street and once a password is set.
   */
  readonly ownerCode: string | null;
  /** The public key for which passphrases are encrypted, in hexadecimal. It changes at every start. */
  readonly wordKey: string;
  /** A new invitation. It appears only in the response to the request that created it. */
  readonly invitation?: SealedInvitation;
};
