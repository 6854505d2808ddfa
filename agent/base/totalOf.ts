/** Adds up one bigint value of each item. */
export function totalOf<Item>(items: readonly Item[], part: (item: Item) => bigint): bigint {
  return items.reduce((sum, item) => sum + part(item), 0n);
}
