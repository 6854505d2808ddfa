/** Checks whether many gateways behind one address all connect to each other. */
import { peersOf } from "./gatewayLog.ts";
import { untilSteady, withStreet } from "./measuredStreet.ts";
import { slowable, slowedOf } from "./slowed.ts";

type Job = { readonly program: string; readonly gateways: number; readonly intervalSeconds: number };

/** Counts the gateways that are connected to all the others, once each has a block with every reading. */
export const linkedWithAll = await slowable(import.meta.url, ({ program, ...size }: Job) =>
  withStreet(
    { program, tell: console.error },
    { ...size, slowed: slowedOf(size.gateways) },
    async (street) => {
      await untilSteady(street);
      return street.gateways.filter((gateway) => peersOf(gateway) === size.gateways - 1).length;
    },
  ),
);
