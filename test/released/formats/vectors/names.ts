/** Vectors of the names that are encoded as text. A decoder must go on accepting each of them. */

import { REFUSALS } from "../../../../agent/app/founding/wire.ts";
import { encode, list, oneOf } from "../../../../agent/core/codec.ts";
import { DELIVERY_RESULTS } from "../../../../agent/core/grid/delivery.ts";
import { DEVICE_ACTIONS } from "../../../../agent/core/grid/deviceOffer.ts";
import { STOPS } from "../../../../agent/core/ledger/settlement/outcomeCodec.ts";
import { NAMED_ACCOUNTS } from "../../../../agent/core/market/accounts.ts";
import { COMPLIANCE_RESULTS } from "../../../../agent/core/market/compliance.ts";
import { DISCONNECTION_TRIGGERS } from "../../../../agent/core/membership/disconnectionTerms.ts";
import { METERING_POINT_KINDS } from "../../../../agent/core/membership/meteringPoints.ts";
import { FUELS, METER_ROLES } from "../../../../agent/core/membership/meterRoles.ts";
import {
  AFTER_ENDS,
  METER_DIFFERENCE_RULES,
  PRICINGS,
  SPLITS,
} from "../../../../agent/core/membership/policy.ts";
import { ACCESS_REFUSALS, ACCESS_RULES } from "../../../../agent/core/records/decision.ts";
import { BOOK_REASONS } from "../../../../agent/core/site/accountSteps.ts";
import { CREDIT_STAGES } from "../../../../agent/core/site/disconnectionRecord.ts";
import { JOIN_REFUSALS } from "../../../../agent/core/wire/joinRequest.ts";
import type { Samples } from "../samples/values.ts";
import { decodingWith, type Vector, vectorsOf } from "../vector.ts";

/** For each list that a decoder checks against, the released names. A later name gets a sample of its own. */
const LISTS: Samples<readonly [known: readonly string[], released: string]> = {
  fuels: [FUELS, "solar wind hydro biogas diesel battery grid-mix"],
  "meter roles": [METER_ROLES, "generation consumption grid"],
  "point kinds": [METERING_POINT_KINDS, "flat common plant main"],
  pricings: [PRICINGS, "schedule auction"],
  splits: [SPLITS, "pro-rata equal"],
  "after a policy's end": [AFTER_ENDS, "repeat last-price free"],
  "metering difference rules": [METER_DIFFERENCE_RULES, "consumption equal house"],
  "who orders a disconnection": [DISCONNECTION_TRIGGERS, "manager rule"],
  "credit stages": [CREDIT_STAGES, "sound low warned"],
  "booking reasons": [BOOK_REASONS, "payment bounced refund move supplier tariff other"],
  "named accounts": [NAMED_ACCOUNTS, "supplier imbalance fees rounding carbon"],
  "stop reasons": [STOPS, "no-deficit no-excess balanced limits"],
  "compliance results": [COMPLIANCE_RESULTS, "complied exceeded unknown"],
  "device actions": [DEVICE_ACTIONS, "discharge charge run"],
  "delivery results": [DELIVERY_RESULTS, "kept short unknown"],
  "access rules": [ACCESS_RULES, "owner grant inquiry"],
  "access refusals": [
    ACCESS_REFUSALS,
    "ACCESS_UNSIGNED ACCESS_EXPIRED ACCESS_REPLAYED ACCESS_WRONG_METER ACCESS_WRONG_MICROGRID " +
      "ACCESS_WRONG_GRID_ADMIN ACCESS_NOT_GRANTED ACCESS_WAITS ACCESS_REVOKED ACCESS_NO_REASON ACCESS_TOO_MANY",
  ],
  "visit refusals": [
    JOIN_REFUSALS,
    "INVITATION_UNKNOWN INVITATION_USED INVITATION_EXPIRED INVITATION_REPLACED INVITATION_OTHER_HOME " +
      "INVITATION_REFUSED",
  ],
  "pairing refusals": [
    REFUSALS,
    "MALFORMED STRANGER NO_HOUSEHOLD IN_STREET FOUNDS_ITSELF CODE_WRONG DOOR_CLOSED NOT_YOURS GENESIS_REFUSED BUSY",
  ],
};

export const NAME_VECTORS: Samples<Vector> = Object.assign(
  {},
  ...Object.entries(LISTS).map(([name, [known, released]]) =>
    vectorsOf(
      "names",
      { [name]: released.split(" ") },
      { encode, decode: decodingWith(list(oneOf(known), 32)) },
    ),
  ),
);
