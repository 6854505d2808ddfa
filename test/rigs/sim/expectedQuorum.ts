/**
 * The checkers' own quorum sizes. They are found by search, so that a wrong production formula cannot confirm itself.
 */

/** Returns the smallest size at which any two sets of voters share more than f voters. */
export function expectedQuorum(voters: number): number {
  const faulty = expectedMaxFaulty(voters);
  let size = 1;
  while (2 * size - voters <= faulty) size += 1;
  return size;
}

/** Returns the largest number f of Byzantine voters for which voters ≥ 3f + 1. */
export function expectedMaxFaulty(voters: number): number {
  let faulty = 0;
  while (3 * (faulty + 1) + 1 <= voters) faulty += 1;
  return faulty;
}

/**
 * Returns the smallest number of reports such that every quorum contains an honest voter that reported.
 * @param lost the number of permanently lost voters; if it is at most f, they count among the Byzantine ones
 */
export function expectedReports(voters: number, lost: number): number {
  const faulty = expectedMaxFaulty(voters);
  const liars = lost > faulty ? faulty : faulty - lost;
  let reports = 1;
  while (expectedQuorum(voters) + reports - voters <= liars) reports += 1;
  return reports;
}
