/** The setup wizard's English texts about load profiles. */

export const enRecordTerms = {
  question: "Should the street store detailed consumption?",
  none: "No",
  copies: "Yes, encrypted",
  inquiry: (days: number) => `Yes, and the Regulator may read ${days} days`,
  noneText:
    "Detailed consumption is a home’s power every ten seconds. It stays on the home’s own gateway, and is lost if that fails.",
  copiesText: (copies: number) =>
    `Each gateway encrypts its home’s power, measured every ten seconds, and keeps it for 400 days. Up to ${copies} neighbours keep copies that they cannot read. A household can share or erase its own.`,
  noInquiryText: "Nobody can see a home’s detailed consumption without the household’s permission.",
  inquiryText: (days: number) =>
    `An authority that the street has chosen can read the last ${days} days of any home without asking. These show when people are at home and which appliances they use. It must give a reason, and the household is told each time.`,
  key: "Regulator’s key",
  keyHint:
    "Ask the Regulator for its public key, which has 66 characters. The admin key never has this right.",
  keyMissing: "Enter all 66 characters of the Regulator’s key.",
  regulatorPrices: "The Regulator signs this street’s prices, so they are set once the street runs.",
  summary: "Store detailed consumption",
  title: "This street stores your detailed consumption",
  holder: (key: string) =>
    `This right belongs to the holder of the key ${key}. The gateway cannot tell whether that is the street’s administrator, so ask who holds it.`,
  accept: "Accept for this home",
  acceptedJoin: "Accepted. You can now join.",
  acceptedWait: "Accepted. Tell the person who adds this home.",
};
