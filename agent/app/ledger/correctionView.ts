/** Converts a correction or an adjustment to its JSON view and to text. */

import type { CorrectionView } from "../../api/printed/ledger.ts";
import type { Correction } from "../../core/ledger/settlement/correction.ts";
import { coinsText } from "../../core/market/coins.ts";
import type { MemberId } from "../../core/membership/address.ts";

export function correctionView(correction: Correction, nameOf: (id: MemberId) => string): CorrectionView {
  const { member, against, generated, consumed, policyVersion, prices, amount, basis } = correction;
  return {
    member: nameOf(member),
    against,
    generatedWh: Number(generated),
    consumedWh: Number(consumed),
    policyVersion,
    prices: { consumed: `${prices.consumed}`, generated: `${prices.generated}` },
    amount: `${amount}`,
    basis:
      basis === undefined
        ? null
        : {
            since: basis.since,
            metWh: Number(basis.met),
            apartGeneratedWh: Number(basis.apart.generated),
            apartConsumedWh: Number(basis.apart.consumed),
            overRatingWh: Number(basis.overRating),
          },
  };
}

export function adjustmentLines(view: CorrectionView): readonly string[] {
  const { member, generatedWh, basis, amount } = view;
  const arrears = `${generatedWh} Wh generated while the meter was not read (since interval ${basis?.since}), balance change ${coinsText(amount)}`;
  return [...(generatedWh === 0 ? [] : [arrears]), ...overRatingLines(view)].map(
    (text) => `adjusted ${member}: ${text}`,
  );
}

/** Returns one sentence for each way in which the energy of a correction exceeded the connection's rating. */
export function overRatingLines({ basis }: CorrectionView): readonly string[] {
  const sentences = [
    [basis?.overRatingWh, "imported above the connection's rating: charged as usual"],
    [basis?.apartGeneratedWh, "generated above the connection's rating: excluded and not paid"],
    [basis?.apartConsumedWh, "consumed according to an implausible register: excluded and not charged"],
  ] as const;
  return sentences.flatMap(([amount = 0, text]) => (amount === 0 ? [] : [`${amount} Wh ${text}`]));
}
