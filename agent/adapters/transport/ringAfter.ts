/** An order of neighbours in which each gateway begins with another, so that none is everybody's first. */

/** @returns the others by PeerId, from the next after the own on, and round again */
export function ringAfter<Peer extends { readonly peerId: string }>(
  selfPeerId: string,
  others: readonly Peer[],
): readonly Peer[] {
  const sorted = others.toSorted((left, right) => (left.peerId < right.peerId ? -1 : 1));
  return [
    ...sorted.filter(({ peerId }) => peerId > selfPeerId),
    ...sorted.filter(({ peerId }) => peerId < selfPeerId),
  ];
}
