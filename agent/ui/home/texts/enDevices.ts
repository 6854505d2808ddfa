/** The English texts about the devices that use the surplus signal. */
import type { DeviceState } from "../deviceStates.ts";

// biome-ignore format: one text per line
export const enDevices = {
  title: "Your devices",
  names: { relay: "Relay", evcc: "Car (evcc)", car: "Car", "water-heater": "Water heater", "heat-pump": "Heat pump" } as Readonly<Record<string, string>>,
  running: (power: string) => `Running at ${power}`,
  waiting: (power: string) => `Waiting, needs ${power}`,
  none: "None of your devices is asking for spare power.",
  unknown: "The state of your devices is unknown until your gateway responds.",
  why: {
    neighbours: "It uses power that your neighbours have to spare.",
    own: "It uses your own surplus.",
    starting: "There is enough to spare, so it may start shortly.",
    stopping: "Too little is left for it, so it stops shortly unless that changes.",
    "min-run": "Too little is left for it, but it first completes its minimum run time.",
    "min-rest": "It rests for a few minutes between two runs.",
    "not-drawing": "It is switched on but draws no power. Its thermostat may have reached its temperature.",
    "relay-fault": "Its relay is not responding. Contact your installer.",
    off: "It stays off until you let your devices ask for spare power under My data.",
    "claims-off": "It stays off until you let your devices ask for spare power under My data.",
    "not-admitted": "Your home is not a member of the street.",
    islanded: "Your street has no grid connection, so the signal offers no power to devices.",
    "clock-unset": "Your gateway’s clock is not synchronised.",
    "ledger-behind": "Your gateway’s ledger is not up to date.",
    "meter-stale": "Your meter has not reported its power recently.",
    "no-neighbour": "No neighbour’s gateway can be reached.",
    "no-claim": "It is not asking for power at the moment.",
    curtailed: "Your import is limited at the moment.",
    "feed-in": "Your street has been asked to export its surplus.",
    unregistered: "Your street is not registered yet, so your neighbours’ surplus costs the grid price.",
    "no-credit": "You have reached your credit limit, so you cannot buy from your neighbours until you pay.",
    restricted: "Your source restriction excludes some of your neighbours’ energy.",
    battery: "Your battery supplied the power instead of your neighbours, so the signal pauses for a while.",
    unused: "It did not use the power that it was offered, so it pauses for half an hour.",
    overdrawn: "It draws more than it was offered.",
    queued: "Other devices are ahead of it.",
    "no-surplus": "Your street has too little to spare for it.",
  } satisfies Record<DeviceState["why"], string>,
};

export type DeviceTexts = typeof enDevices;
