/**
 * The local API of the surplus signal, which tells a home's flexible devices how much of the street's spare
 * power they may use. All powers are in whole W.
 */
import * as z from "zod";
import { MEMBER_NAME } from "../core/membership/enrolment.ts";
import { DEVICE_NAME } from "../core/surplus/deviceNames.ts";
import { NO_GRANT_REASONS } from "../core/surplus/reasons.ts";
import type { Verdict } from "../core/verdict.ts";
import type { InferReadonly } from "./commonSchemas.ts";
import { type Endpoint, jsonResponse } from "./endpoint.ts";

/** The most that one device may claim or draw: a charger at 63 A on three phases. */
export const MAX_DEVICE_W = 44_000;
export const MIN_DEVICE_W = 100;
const MAX_CLAIM_SECONDS = 600;

const deviceName = z
  .string()
  .regex(DEVICE_NAME)
  .describe("The name of the device, such as `car`. In a flat of a site, it is `flat-7` or `flat-7_car`.");
const reason = z
  .enum(NO_GRANT_REASONS)
  .nullable()
  .describe("Why `grantW` is 0. Null while there is a grant.");
const grantW = z.int().describe("The power that may be drawn now, including the home's own surplus.");
const importW = z.int().describe("The part of the grant that the home imports from its neighbours.");

/** The household's two choices. The signal is off while both are false. */
const choices = z.strictObject({
  claims: z.boolean().describe("Whether the home's devices may claim power. Neighbours see the claim."),
  sharesPower: z.boolean().describe("Whether neighbours see the home's power, in steps of 500 W."),
});
export type SurplusConsent = InferReadonly<typeof choices>;

/** One device with a standing claim. */
const surplusDeviceView = z.object({
  device: deviceName,
  minW: z.int(),
  maxW: z.int(),
  powerW: z.int().describe("The power that the device last reported."),
  grantW,
  importW,
  reason,
  expiresInSeconds: z.int().describe("The time until the claim ends, unless it is renewed."),
});
export type SurplusDeviceView = InferReadonly<typeof surplusDeviceView>;

/** The response of every call of the surplus signal. */
export const surplusView = z.object({
  schema: z.literal("edso.surplus/1"),
  consent: z.object(choices.shape),
  fixed: z
    .array(choices.keyof())
    .describe("The choices that the configuration sets, so that no call can change them."),
  streetSpareW: z
    .int()
    .nullable()
    .describe(
      "The street's surplus before any claiming device draws. Negative for a deficit, and null if unknown.",
    ),
  unclaimedW: z
    .int()
    .nullable()
    .optional()
    .describe(
      "What is left of `streetSpareW` after every home's grant. Absent while the signal is off, and for a device key on a site.",
    ),
  ownSpareW: z
    .int()
    .nullable()
    .describe(
      "The home's own surplus without its claiming devices. Negative for a deficit, and null if unknown.",
    ),
  grantW,
  importW,
  reason,
  devices: z.array(surplusDeviceView).describe("The standing claims, in the order in which they are served."),
  neighbours: z.object({
    heard: z.int().describe("The number of other gateways with a current note."),
    claiming: z.int().describe("The number of those that claim power."),
    notForwardedBy: z
      .array(z.string())
      .optional()
      .describe("Gateways with an older release, if they may keep notes from reaching some neighbours."),
  }),
  notesSent: z
    .int()
    .optional()
    .describe("The number of notes sent since the signal started. Absent while it is off."),
});
export type SurplusView = InferReadonly<typeof surplusView>;

/** A change of one or both choices. */
export const consentRequest = choices.partial().refine((asked) => Object.keys(asked).length > 0);
export type ConsentRequest = InferReadonly<typeof consentRequest>;

/** A device's claim. Its controller repeats it while the device wants power, and whenever `powerW` changes. */
export const claimRequest = z
  .strictObject({
    device: deviceName,
    minW: z.int().min(MIN_DEVICE_W).max(MAX_DEVICE_W).describe("The least power at which the device runs."),
    maxW: z.int().min(MIN_DEVICE_W).max(MAX_DEVICE_W).describe("The most power that the device can use."),
    powerW: z.preprocess(
      (watts) => (typeof watts === "number" ? Math.min(Math.max(0, Math.round(watts)), MAX_DEVICE_W) : watts),
      z
        .int()
        .min(0)
        .max(MAX_DEVICE_W)
        .describe("The power that the device draws now. Any other number is rounded into this range."),
    ),
    point: z
      .string()
      .regex(MEMBER_NAME)
      .optional()
      .describe("On a site, the flat that the device is named after. The claim is refused if it is not."),
    validSeconds: z
      .int()
      .min(1)
      .max(MAX_CLAIM_SECONDS)
      .optional()
      .describe("The time after which the claim ends unless it is repeated. The default is 120."),
  })
  .refine(({ minW, maxW }) => minW <= maxW);
export type ClaimRequest = InferReadonly<typeof claimRequest>;

/** What the gateway's own controllers know in addition to a claim. */
export type ControllerClaim = ClaimRequest & {
  /** Set while the controller counts down to a start. It is the whole delay. */
  readonly startDelaySeconds?: number;
  /** The part of the minimum that the controller needs but never draws. */
  readonly keptBackW?: number;
  /** The devices that share the claim, if there can be several. */
  readonly parts?: readonly number[];
};

/** The end of a device's claim. */
export const withdrawRequest = z.strictObject({ device: deviceName });
export type WithdrawRequest = InferReadonly<typeof withdrawRequest>;

/** The agent's operations for the surplus signal. They exist while the signal is off, too. */
export interface SurplusApi {
  /**
   * Returns the current advice.
   *
   * @param reader the device whose key asks for it
   */
  advice(reader?: string): SurplusView;
  /**
   * Stores the household's choices, and starts or stops the signal.
   *
   * @returns the new advice, or `SURPLUS_CONSENT_FIXED`
   * @throws OwnerError `OWNER_UNWRITABLE`
   */
  consent(request: ConsentRequest): Promise<Verdict<SurplusView>>;
  /**
   * Places or renews a device's claim.
   *
   * @param request must already satisfy {@link claimRequest}
   * @returns the new advice, or `SURPLUS_CLAIMS_OFF`, `SURPLUS_TOO_MANY_DEVICES` or `SURPLUS_UNKNOWN_POINT`
   */
  claim(request: ControllerClaim): Verdict<SurplusView>;
  /** Ends a device's claim, if it has one. */
  withdraw(device: string): SurplusView;
  /**
   * Calls `listener` with the advice once a second while the signal is on, and once when it is turned off.
   * Returns a function that unsubscribes it.
   */
  onAdvice(listener: (advice: SurplusView) => void): () => void;
}

const ADVICE = jsonResponse<SurplusView>("edso.surplus/1");

const surplus: Endpoint<void, SurplusView> = {
  method: "GET",
  path: "/api/v1/surplus",
  says: "Returns the street's surplus, and the power that this home's devices may draw or the reason why they may not.",
  asked: { in: "nothing" },
  answer: ADVICE,
};

const surplusConsent: Endpoint<ConsentRequest, SurplusView> = {
  method: "POST",
  path: "/api/v1/surplus/consent",
  says: "Changes whether this home claims power and whether it shares its own power with the street.",
  asked: {
    in: "json",
    schema: consentRequest,
    maxBytes: 256,
    refusal: { code: "API_BAD_CONSENT", message: "set claims, sharesPower or both to true or false" },
  },
  answer: ADVICE,
};

const surplusClaim: Endpoint<ClaimRequest, SurplusView> = {
  method: "POST",
  path: "/api/v1/surplus/claim",
  says: "Places or renews a device's claim on the street's surplus.",
  asked: {
    in: "json",
    schema: claimRequest,
    maxBytes: 512,
    refusal: {
      code: "API_BAD_CLAIM",
      message: `a claim needs device (up to 32 lower-case letters, digits, - and _), whole numbers with ${MIN_DEVICE_W} ≤ minW ≤ maxW ≤ ${MAX_DEVICE_W}, a number powerW, and optionally point and validSeconds from 1 to ${MAX_CLAIM_SECONDS}`,
    },
  },
  answer: ADVICE,
};

const surplusWithdraw: Endpoint<WithdrawRequest, SurplusView> = {
  method: "POST",
  path: "/api/v1/surplus/withdraw",
  says: "Ends a device's claim.",
  asked: {
    in: "json",
    schema: withdrawRequest,
    maxBytes: 256,
    refusal: { code: "API_BAD_CLAIM", message: 'the request must be {"device": "name"}' },
  },
  answer: ADVICE,
};

export const SURPLUS_ENDPOINTS = { surplus, surplusConsent, surplusClaim, surplusWithdraw };
