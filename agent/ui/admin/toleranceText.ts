/** Says how a home's departure lowers the street's tolerance of faults. */

import type { LowerTolerance } from "../../app/admin/lowerTolerance.ts";
import { translated } from "../shared/translated.ts";

export const toleranceText = translated<(lower: LowerTolerance) => string>({
  en: ({ before, after, isOffline }) =>
    isOffline
      ? `The number of gateways that can be offline without stopping the street’s settlement falls from ${before} to ${after}.`
      : `The number of faulty or malicious gateways that the street tolerates falls from ${before} to ${after}.`,
  de: ({ before, after, isOffline }) =>
    isOffline
      ? `Die Zahl der Gateways, die ausfallen dürfen, ohne dass die Abrechnung stillsteht, sinkt von ${before} auf ${after}.`
      : `Die Zahl der fehlerhaften oder manipulierten Gateways, die die Gemeinschaft verkraftet, sinkt von ${before} auf ${after}.`,
});
