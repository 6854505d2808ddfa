/** The English texts of "Best time today". */

const until = (time: string | null) => (time === null ? "" : ` until about ${time}`);

// biome-ignore format: one text per line
export const enBestTime = (place: "street" | "building") => ({
  title: "Best time today",
  chart: `Your ${place}’s surplus and the price in the next 24 hours. Use the arrow keys to select an hour.`,
  now: "Now",
  best: "Best time",
  spare: (power: string, isExpected: boolean) => `${isExpected ? "About " : ""}${power} to spare in your ${place}`,
  short: (power: string, isExpected: boolean) => `Your ${place} is ${isExpected ? "about " : ""}${power} short`,
  balanced: (isExpected: boolean) => `Your ${place} ${isExpected ? "should have" : "has"} no power to spare`,
  limited: "A limit applies to your home",
  unknown: `Your ${place}’s surplus is not known yet`,
  price: {
    neighbours: (price: string) => `power from neighbours costs ${price} per kWh in all`,
    grid: (price: string) => `power from the grid costs ${price} per kWh`,
  },
  earns: {
    sold: (price: string) => `neighbours pay you ${price} per kWh`,
    unsold: (price: string) => `you get ${price} per kWh for what neighbours do not buy`,
    all: (price: string) => `your supplier pays ${price} per kWh for all of your surplus`,
  },
  error: (power: string) => `Over the past week, the forecast was off by ${power} on average.`,
  noError: "The forecast’s error appears here once it has been measured.",
  learning: `The forecast is complete once your ${place} has a whole day of readings.`,
  when: (isTomorrow: boolean, from: string, to: string | null) => `${isTomorrow ? "tomorrow " : ""}from ${from}${to === null ? "" : ` to ${to}`}`,
  advice: {
    consumption: (time: string) => `Please wait with the oven, the dryer and the car until at least ${time}.`,
    generation: (time: string) => `Use any surplus yourself, because your export is limited until ${time}.`,
    "feed-in": `Please postpone large appliances, because your ${place} has been asked to export.`,
    fault: "There is no advice until the fault is fixed.",
    "no-credit": "You cannot buy your neighbours’ surplus until you have credit again.",
    unregistered: "Using your neighbours’ surplus saves no money until your street is registered.",
    own: "Run your appliances now, while you have a surplus of your own.",
    "surplus-now": (to: string | null) => `Run your appliances now, because your ${place} has power to spare${until(to)}.`,
    "cheap-now": (to: string | null) => `Run your appliances now, because grid power is cheapest${until(to)}.`,
    "surplus-later": (when: string) => `Plan your next appliance ${when}, when your ${place} should have power to spare.`,
    "cheap-later": (when: string) => `Plan your next appliance ${when}, when grid power is cheapest.`,
    learning: "There is not enough data to name a best time.",
    "no-difference": "No hour stands out, because little or no surplus is expected.",
  },
});

export type BestTimeTexts = ReturnType<typeof enBestTime>;
