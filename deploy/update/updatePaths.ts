/** The files through which the updater, the agent and the next boot share the state of an update. */

/** A persistent directory that only root can access. */
export const HOME = "/var/lib/edso-update";
/** A world-readable directory that is empty after each boot. */
export const REPORT = "/run/edso-update";

export const UPDATE_PATHS = {
  /** The verified package to install. */
  next: `${HOME}/next.deb`,
  /** The previous version, which is kept while the new one is on trial. */
  former: `${HOME}/former.deb`,
  /** Exists while a version is on trial, and holds the result to report if it is rolled back. */
  trial: `${HOME}/trial.json`,
  /** The result of the last update. */
  result: `${HOME}/result.json`,
  resultForAll: `${REPORT}/result.json`,
  /** A folder with the result of each version that failed its trial, under the name of that version. */
  rolledBack: `${HOME}/rolled-back`,
  /** Counts how often the automatic update has waited for other voters. */
  postponedUpdate: `${HOME}/postponed`,
  /** The neighbours' absences, for which the operating system's update waits. */
  absences: `${HOME}/absences.json`,
  /**
   * Exists while a version is on trial. The agent checks for it before writing data that the previous version
   * cannot read.
   */
  onTrial: `${REPORT}/on-trial`,
} as const;
