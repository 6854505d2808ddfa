/** The English texts for prices, in the setup wizard and in the form that changes them. */

type TextTable = Readonly<Record<string, string>>;

export const enPrices = {
  prices: {
    title: "Set the prices",
    lead: "Take the supplier’s prices from an electricity bill. You can change all of this later.",
    leadIslanded: "Choose what homes pay each other for energy. You can change this later.",
    later: "Set prices later",
    select: "Select …",
    perKwh: (currency: string) => `${currency} per kWh`,
    labels: {
      currency: "Currency",
      timeZone: "Time zone",
      supplierSells: "Supplier’s price",
      supplierBuys: "Feed-in tariff",
      trade: "Price between neighbours",
      sharing: "Electricity contract",
      networkCharge: "Network charge on shared energy",
      fee: "Fee on shared energy",
      creditLimit: "Credit limit per home",
      standingCharge: "Standing charge per day",
      bounds: "Price floor and cap",
      from: "Start date",
      cancelScheduled: "Cancel the changes that are scheduled for after the start",
    },
    hints: {
      supplierSells: "What a home pays for energy from the grid, including taxes.",
      supplierBuys: "What the supplier pays for exported energy. Enter 0 if it pays nothing.",
      trade: (halfway: string | null) =>
        halfway === null
          ? "Halfway between the supplier’s two prices, buyers and sellers gain the same."
          : `At ${halfway}, halfway between the supplier’s two prices, buyers and sellers gain the same.`,
      islanded: "The home that uses the energy pays this to the home that generated it.",
      timeOfUse:
        "This price changes too often to list its times here. Leave it empty to keep them, or enter a new price for all hours.",
      follows:
        "This price is halfway between the supplier’s prices at all times. It follows them unless you edit it.",
      otherTimes: "This price applies outside the times below. Where those overlap, the last one applies.",
      dated: "This price follows the market. The value here applies only when no market price is published.",
      fee: "A buyer pays this in addition to the price between neighbours, and the street collects it.",
      networkCharge:
        "Ask your grid operator which charges and taxes a buyer pays on shared energy. They reduce the saving.",
      creditLimit: "A home that owes this much cannot buy from its neighbours until it pays.",
      from: "Leave this empty to start as soon as possible.",
    },
    windows: {
      add: "Add a time with another price",
      title: (price: string, number: number) => `${price}, time ${number}`,
      from: "From",
      to: "Until",
      price: (unit: string) => `Price at this time (${unit})`,
      wholeDay: "This is the whole day.",
      overnight: (from: string, to: string) => `On each selected day, this is before ${to} and from ${from}.`,
      remove: "Remove this time",
    },
    sharing: {
      question: "Do the homes share one electricity contract, or are they a registered community?",
      missing: "Select one of the answers. It decides which bills the homes get.",
      answers: {
        joint: {
          title: "One joint connection",
          text: "The homes share one electricity contract. The street pays the supplier, and bills each home for all its electricity.",
        },
        registered: {
          title: "A registered community",
          text: "Each home has its own contract, and the grid operator has registered the homes as an energy community. The bills use the grid operator’s figures.",
        },
        unregistered: {
          title: "Not registered yet",
          text: "Neither applies, so each home pays its own supplier for everything and owes its neighbours nothing. edso shows what you would save, but does not register you.",
        },
        homes: {
          title: "Each home pays its own bill",
          text: "Each home keeps its own contract. The street has not said whether it is registered.",
        },
      },
      needsUpgrade: "To say whether you are registered, upgrade the street to protocol version 6.",
    },
    faults: {
      missing: "Enter this price.",
      "currency missing": "Select a currency.",
      "currency unknown": "The gateway does not know this currency. Select another one.",
      "timeZone missing": "Select a time zone.",
      "timeZone unknown": "The gateway does not know this time zone. Select a nearby city.",
      "cancelScheduled missing":
        "Another change is scheduled. Select a later start date, or cancel that change above.",
      "from unknown": "Select a date.",
      "not-a-number": "Enter a number, such as 0.32.",
      "creditLimit not-a-number": "Enter a number, such as 500.",
      ambiguous:
        "This can be read in two ways. For thousands, leave out the separator. For decimals, add a 0 at the end.",
      "other-currency": "The unit does not match the selected currency. Enter the number only.",
      "too-precise": "Enter at most six decimal places.",
      "too-high":
        "This is far above any usual price. For 32 cents, enter 0.32. If the price is correct, add /kWh.",
      "no-days": "Select at least one day for this price.",
      "no-hours": "Enter two different times for this price. For the whole day, enter 00:00 twice.",
      "periods too-many": "Prices can change at most 168 times a week. Remove some times.",
      negative: "This amount must not be negative.",
      past: "Prices cannot change backwards. Select a later date, or leave this empty.",
    } as TextTable,
    check: "Check before you sign",
    warnings: {
      unanswered:
        "Your supplier bills all energy that passes your meter, unless your grid operator has registered your community and allocates shared energy to you. edso does not register you. Without that allocation, you would pay twice for your neighbours’ energy.",
      unregistered:
        "Until your grid operator registers the community, each supplier bills all energy that passes the meter. Dashboards show what the homes would save, and the treasurer’s pages issue no bills.",
      registered:
        "The grid operator’s figures are billed, with “edso community”. The amounts on the dashboards are estimates.",
      "ends-community":
        "The street’s bills leave out the trades from before this change. Set a credit limit only after the first of those bills is paid, because those trades would count towards it until then.",
      "replaces-sharing":
        "These prices cancel a scheduled change of the street’s contract or registration. Sign that change again afterwards.",
      "buyers-lose":
        "Energy from neighbours, including all charges, costs more than energy from the supplier.",
      "sellers-lose": "Selling to neighbours earns less than the feed-in tariff.",
      "low-credit":
        "A home can reach the credit limit within a month, and then cannot buy from its neighbours.",
      "other-currency":
        "Bills keep the currency of their own period. If you had another currency before, enter it with the exchange rate under “Bills” and “Settings” before the next bill, so that edso converts the open balances. Balances in ledger units keep their numbers.",
      "other-payer": "Who pays the supplier changes with the new prices. Existing balances stay as they are.",
      "replaces-scheduled": "These prices also replace the prices that were scheduled for later.",
      "scheduled-precedes":
        "The prices that were signed earlier start too soon to be replaced. They apply until these start.",
      "scheduled-follows": "Other prices stay scheduled for later. They replace these when they start.",
      "dated-applies":
        "A changed price follows the market, so its new value applies only when a market price is missing.",
      "auction-applies": "An auction sets the price between neighbours, so the given one does not apply.",
      "not-fetched": "Market prices cannot be fetched for this bidding zone in this currency.",
      "ends-time-of-use": "A price that depended on the time of day will be the same at all hours.",
      "disconnection-terms": "The disconnection terms keep their end date. Renew them with a policy file.",
      bylaw: "The homes have voted on a price, a fee or a credit limit. Their decision still applies.",
    },
    was: (value: string) => `Before: ${value}`,
    between: (floor: string, cap: string) => `${floor} to ${cap}`,
    units: (amount: string) => `${amount} units`,
    noLimit: "None",
    noCurrency: "None",
    auction: "Set by auction",
    dated: "Market price, or else",
    days: ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"],
    none: "This street has no prices",
    noneText: "Energy is measured and shared, and is billed once you set prices.",
    noneNew: "The street will have no prices",
    set: "Set prices",
  },
  summary: {
    title: "Check and create the street",
    lead: "The new admin key signs these settings.",
    name: "Street",
    mode: "Public grid",
    homes: "Homes",
    who: "Decisions",
  },
  change: {
    title: "Change prices",
    voted: "A vote of the homes overrides a price, a fee or a credit limit below",
    toVotes: "See what the homes have decided",
    refused: "A signed change was refused",
    list: "List of changes",
    unavailable: "The prices cannot be loaded",
    password: "Password",
    wrongPassword: (tries: number) =>
      `Incorrect password. ${tries === 1 ? "1 attempt" : `${tries} attempts`} left before a lockout.`,
    impossible: "Prices cannot be changed here",
    obstacles: {
      "needs-upgrade":
        "This form needs protocol version 5, and the street uses an older one. Update edso on every gateway. This form then opens, and the new prices include the upgrade. If a gateway sends no readings, sign the upgrade under Homes.",
      "upgrade-waiting":
        "The upgrade to protocol version 5 is signed, but not in force yet. It takes effect once enough gateways are updated. This form then opens automatically.",
      "separate-regulator":
        "In this street, a separate Regulator key signs the prices, and this form takes only the admin key. Use the command “edso tariff set” with both keys.",
    },
    current: "Current prices",
    scheduled: (start: string) => `From ${start}`,
    unconfirmed: "These prices are signed, and are waiting for confirmation.",
    fresh: "New prices",
    noCurrency: "This street has no currency yet. Select one, and check that the prices are correct in it.",
    more: "Start date and more settings",
    review: "Review new prices",
    reviewTitle: "Check the new prices",
    starts: (start: string) => `The new prices start on ${start}.`,
    kept: "The street’s other terms stay as they are. Energy from before the start keeps its price.",
    signTitle: "Sign with the admin key",
    keyText: "Use the street's current admin key file. The gateway does not keep it.",
    siteKey:
      "A site has its admin key on the gateway. The command “edso admin seal” creates a key file from it.",
    sign: "Sign and submit",
    signed: "The new prices are signed",
    waiting: "The street confirms them before they start. You can close this page.",
    confirmed: "The street has confirmed them.",
    failed: "These prices will not apply",
    failedText:
      "They were not confirmed in time, or other prices have replaced them. The list of changes shows what happened.",
    again: "Show current prices",
  },
  refusals: {
    PAGE_REVIEW_OUTDATED:
      "Nothing was signed, because the summary was out of date. Check it, and sign again.",
    SIGNING_OVERTAKEN: "Nothing was signed, because another change arrived at the same moment. Sign again.",
    CHANGE_NOT_REFUSED: "This change is no longer listed as refused.",
    CHANGE_NOT_REPEATABLE:
      "Nothing was signed, because another change appears to repeat this one, or its period has ended. Enter it again if it is still missing.",
    PAGE_PRICES_INVALID: "These prices cannot be used. Check your input.",
    PAGE_PRICES_OUTDATED:
      "Nothing was signed, because the start time or the street’s prices have changed. Check the updated summary, and sign again.",
  },
};
