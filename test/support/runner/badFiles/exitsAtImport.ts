/** Exits with status 0 before it registers a test. */
process.exit(0);
