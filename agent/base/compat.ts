/**
 * Polyfills what libp2p needs and Node 20 lacks. Entry points import this before anything else. So do the modules
 * that create a libp2p node, because tests load them without an entry point.
 *
 * @source https://tc39.es/ecma262/#sec-promise.withResolvers (ECMAScript 2024)
 */

if (typeof Promise.withResolvers !== "function") {
  Object.defineProperty(Promise, "withResolvers", {
    value: withResolvers,
    configurable: true,
    writable: true,
  });
}

function withResolvers<T>(this: PromiseConstructor): PromiseWithResolvers<T> {
  const settle: Partial<Pick<PromiseWithResolvers<T>, "resolve" | "reject">> = {};
  const promise = new this<T>((resolve, reject) => Object.assign(settle, { resolve, reject }));
  return { promise, ...(settle as Required<typeof settle>) };
}
