/**
 * Stops a program with a plain message if Node.js is too old to load it. Import this file first. It is JavaScript, so
 * that it also runs before the build tools are installed.
 */

/** @source sysexits.h, EX_UNAVAILABLE */
const EXIT_UNAVAILABLE = 69;
const OLDEST_NODE = 26;

if (Number.parseInt(process.versions.node, 10) < OLDEST_NODE) {
  console.error(
    `edso needs Node.js ${OLDEST_NODE} or later, but this is Node.js ${process.versions.node}.\n` +
      "Install it from https://nodejs.org.",
  );
  process.exit(EXIT_UNAVAILABLE);
}
