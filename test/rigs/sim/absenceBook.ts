/** Independently counts how many consecutive parent certificates each voter was missing from. */

/**
 * A voter may be suspended after missing this many consecutive certificates.
 * @source docs/reference/protocol/transactions.md, "Roster changes"
 */
const ENOUGH = 96;

/** Tracks the absences of one run. */
export class AbsenceBook {
  #missed = new Map<string, number>();

  /**
   * Counts the parent block's voters that are missing from its certificate.
   * @param signers null at the start of an epoch
   */
  sawCertificate(voters: readonly { readonly id: string }[], signers: ReadonlySet<string> | null): void {
    const absent = signers === null ? [] : voters.filter(({ id }) => !signers.has(id));
    this.#missed = new Map(absent.map(({ id }) => [id, (this.#missed.get(id) ?? 0) + 1]));
  }

  /** Resets the count of a voter that has signed a transaction. */
  heard(signer: string): void {
    this.#missed.delete(signer);
  }

  /** Returns true if the voter may be suspended. */
  isAway(voter: string): boolean {
    return (this.#missed.get(voter) ?? 0) >= ENOUGH;
  }

  /** Lists the differences from the counts in the state, which stop at the suspension threshold. */
  differences(claimed: ReadonlyMap<string, number>): readonly string[] {
    return [...new Set([...claimed.keys(), ...this.#missed.keys()])].flatMap((voter) => {
      const right = Math.min(ENOUGH, this.#missed.get(voter) ?? 0);
      const found = claimed.get(voter) ?? 0;
      return found === right ? [] : [`${voter} was absent ${right} times, not ${found}`];
    });
  }
}
