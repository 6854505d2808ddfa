/** Replaces some methods of a gateway's transport. */

import type { Transport } from "../../ports/transport.ts";

/** The other methods stay bound to the transport, because they use its private fields. */
export function withMethods(transport: Transport, methods: Partial<Transport>): Transport {
  return new Proxy(transport, {
    get: (target, name) => {
      const value = Reflect.get(name in methods ? methods : target, name);
      return typeof value === "function" ? value.bind(target) : value;
    },
  });
}
