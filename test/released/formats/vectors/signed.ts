/** Vectors of the sign bytes and hashes of statements that travel inside a transaction or another message. */

import { motionHash } from "../../../../agent/core/council/motion.ts";
import { type Instruction, instructionSignBytes } from "../../../../agent/core/grid/instruction.ts";
import { hashBytes } from "../../../../agent/core/hash.ts";
import { memberIdBytes } from "../../../../agent/core/membership/address.ts";
import { meteringPointIdOf } from "../../../../agent/core/membership/meteringPoints.ts";
import { policySignBytes } from "../../../../agent/core/membership/policy.ts";
import {
  type SignedStep,
  successionSignBytes,
} from "../../../../agent/core/membership/successionStatement.ts";
import { inquiryListSignBytes, inquirySignBytes } from "../../../../agent/core/records/inquiry.ts";
import { keyEnvelopeSignBytes, receiptSignBytes } from "../../../../agent/core/records/keyEnvelope.ts";
import { requestSignBytes } from "../../../../agent/core/records/request.ts";
import { RESOLUTIONS } from "../samples/council.ts";
import { GRID_INSTRUCTIONS } from "../samples/grid.ts";
import { SUCCESSION_STEPS } from "../samples/membership.ts";
import { FULL_POLICY, MINIMAL_POLICY } from "../samples/policy.ts";
import { ACCESS_REQUEST, KEY_ENVELOPE } from "../samples/recordMessages.ts";
import { SIGNED_INQUIRY, SPAN } from "../samples/records.ts";
import { ANNA, CHAIN_ID, type Samples } from "../samples/values.ts";
import { vectorsOf } from "../vector.ts";

export const SIGNED_VECTORS = {
  ...signBytesOfEach("policy", { minimal: MINIMAL_POLICY, "all fields": FULL_POLICY }, ({ policy }) =>
    policySignBytes(policy),
  ),
  ...signBytesOfEach<SignedStep>("succession", SUCCESSION_STEPS, (step) =>
    successionSignBytes(CHAIN_ID, step, step.deed),
  ),
  ...signBytesOfEach<Instruction>("grid instruction", GRID_INSTRUCTIONS, (word) =>
    instructionSignBytes(CHAIN_ID, word),
  ),
  ...signBytesOfEach("access request", { plain: ACCESS_REQUEST }, requestSignBytes),
  ...signBytesOfEach("key envelope", { plain: KEY_ENVELOPE }, ({ body }) =>
    keyEnvelopeSignBytes(body, CHAIN_ID),
  ),
  ...signBytesOfEach("inquiry", { plain: SIGNED_INQUIRY.inquiry }, (one) => inquirySignBytes(one, CHAIN_ID)),
  ...signBytesOfEach("inquiry list", { plain: 1_791_001_622 }, (at) => inquiryListSignBytes(at, CHAIN_ID)),
  ...signBytesOfEach("erasure receipt", { plain: SPAN }, (span) => receiptSignBytes(ANNA, span, CHAIN_ID)),
  ...vectorsOf(
    "motion hash",
    { plain: RESOLUTIONS.carried.motion },
    { encode: (motion) => hashBytes(motionHash(motion)), decode: null },
  ),
  ...vectorsOf(
    "point identifier",
    { plain: "flat-3" },
    {
      encode: (name) => memberIdBytes(meteringPointIdOf(name)),
      decode: null,
      facts: (name) => ({ text: meteringPointIdOf(name) }),
    },
  ),
};

function signBytesOfEach<Value>(
  name: string,
  samples: Samples<Value>,
  toSign: (sample: Value) => Uint8Array,
) {
  return vectorsOf(`sign bytes/${name}`, samples, { encode: toSign, decode: null });
}
