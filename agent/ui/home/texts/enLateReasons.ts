/** The English texts that explain a line with late energy. */

// biome-ignore format: one text per line
export const enLateReasons = {
  causeTitle: "Why this was settled late",
  ruleTitle: "How it was priced",
  causes: {
    "reported-late": "Your reading reached the street after this interval had been settled, for example because your gateway was offline.",
    gap: "Your gateway has no readings for the individual intervals of this period, for example because it was off or a meter did not respond. The meters kept counting, so it reported the total afterwards.",
    "generator-unread": "Your generation meter could not be read in this period. It kept counting, so your gateway reported the total afterwards.",
    closing: "Your gateway did not report this period, so your street’s administrator entered the meter readings.",
  },
  rules: {
    "least-favourable": "This is the ledger’s first settlement, which the final settlement replaces. Here, consumption has the highest prices that the ledger had for this period, including fees, and generation has the lowest.",
    island: "This is the ledger’s first settlement, which the final settlement replaces. Here, consumption has the highest prices that the ledger had for this period, including fees. Generation earns nothing, because it might have remained unsold.",
    "house-price": "The building covered this energy in the meantime, so it is settled with the building’s account.",
    "main-meter": "This is what the main meter measured, minus what the flats settled with the supplier in the meantime.",
    "no-prices": "The ledger had no prices for this period, so it charged and paid nothing. The treasurer decides the amount on your bill.",
    "over-rating": "The energy exceeds your connection’s rating, so the ledger charged and paid nothing. The treasurer decides the amount on your bill.",
    "no-energy": "No energy was counted for this period, so nothing was charged or paid.",
  },
  excluded: (energy: string) => `A further ${energy} is not plausible for your connection, so the ledger neither charged nor paid it.`,
  droppedPrices: "This period began more than 35 days before it was settled. The ledger keeps replaced prices only that long, and uses a price of zero in their place. The final settlement uses the prices that really applied.",
  differenceTitle: "Why this amount changed",
  differences: {
    reversal: "The ledger first settled your late energy at the least favourable prices. The final settlement takes that entry back, and replaces it with other entries of the same day.",
    "own-reading": "All or part of your reading arrived late, so this interval was traded again with all readings. This entry is the change from the previous result.",
    "neighbour-reading": "All or part of a neighbour’s reading arrived late, so this interval was traded again with all readings. This entry is the change from the previous result.",
    untraded: "This energy was measured, but could not be traded afterwards. It has the supplier’s price of its interval.",
    estimate: "Your meters measured only the total for a longer time. This interval’s share follows your last measured week, and has the supplier’s price.",
    remainder: "This part of your late energy cannot be assigned to an interval, so it has the least favourable price of its period.",
  },
};
