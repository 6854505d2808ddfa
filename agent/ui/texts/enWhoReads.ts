/** The wizard's English texts about who can read a household's data. */

export const enWhoReads = {
  title: "Who can read your data",
  days: (days: number) => `for ${days} days`,
  usualDays: (short: number, long: number) =>
    `for as long as the street has chosen, usually ${short} or ${long} days`,
  gatewaysTitle: "Every neighbour’s gateway",
  gateways: (days: string) =>
    `It stores your energy for each interval, your trades and your balance ${days}. This data shows when you are at home. A neighbour who wants to can read it there, and keep it.`,
  screensTitle: "Your neighbours’ screens",
  screens:
    "Of your energy, they show only their trades with you, and the street’s totals. They also show your outages and votes. In a street of two homes, the totals reveal your figures.",
  treasurerTitle: "The treasurer and one deputy",
  treasurer: (days: number) =>
    `Their gateways keep the data for ${days} days, so that bills can be corrected. The treasurer also has your name, address, bank details and bills.`,
  question: "How long do the homes keep their neighbours’ readings?",
  recommended: (days: number) => `${days} days (recommended)`,
  option: (days: number) => `${days} days`,
  questionText: (days: number) =>
    `Each home keeps its own figures permanently, and the treasurer and one deputy keep ${days} days for the bills.`,
};
