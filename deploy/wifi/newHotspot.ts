/** Chooses the name and the password of a gateway's own Wi-Fi network. */
import { randomInt } from "node:crypto";
import { type Hotspot, MAX_NETWORK_NAME_BYTES } from "../../agent/core/installation/wifi.ts";

/** A phone has these letters on its first keyboard, and none of them looks like a digit. */
const LETTERS = "abcdefghjkmnpqrstuvwxyz";
/** Twelve letters have 54 bits. Somebody who has recorded a phone joining can guess at them offline. */
const GROUPS = 3;
const LETTERS_IN_GROUP = 4;

/** Returns a hotspot with a random password. */
export function newHotspot(hostName: string): Hotspot {
  const letter = () => LETTERS.charAt(randomInt(LETTERS.length));
  const group = () => Array.from({ length: LETTERS_IN_GROUP }, letter).join("");
  return {
    name: `edso-${hostName.replace(/[^\w-].*/s, "")}`.slice(0, MAX_NETWORK_NAME_BYTES),
    password: Array.from({ length: GROUPS }, group).join("-"),
  };
}
