/** The file in the data directory that holds a new street's encrypted admin key until the user has saved it. */
export const SEALED_KEY_FILE_NAME = "grid-admin.sealed";
