/** The regional service's program, which the build writes into a folder next to the launcher. */
declare module "*/edso-region.mjs";
