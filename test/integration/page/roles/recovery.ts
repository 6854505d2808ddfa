/** The routes for backups, restores and the spare admin key, by the roles that get past their guards. */
export const ADMITTED: Readonly<Record<string, string>> = {
  "setup owner": `
    GET /page/v1/recovery, GET /page/v1/recovery/backup/:ticket, GET /page/v1/recovery/keys, POST /page/v1/recovery/alone
    POST /page/v1/recovery/accounts/take-over, POST /page/v1/recovery/backup, POST /page/v1/recovery/code
    POST /page/v1/recovery/code/shown
    POST /page/v1/recovery/keys/create, POST /page/v1/recovery/keys/name, POST /page/v1/recovery/keys/take-over`,
  owner:
    "POST /page/v1/recovery/accounts/reconciled, GET /page/v1/recovery/copies, POST /page/v1/recovery/copies",
  setup: `
    GET /page/v1/recovery/restore, POST /page/v1/recovery/restore/open, POST /page/v1/recovery/restore/start
    POST /page/v1/recovery/restore/upload`,
};
