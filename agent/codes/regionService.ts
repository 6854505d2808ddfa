/** Error codes of the regional service's HTTP API, its logins and its operator's commands. */

// biome-ignore format: a row a code
export const REGION_SERVICE = {
  REGION_ANSWER_INVALID: { exit: 76, what: "the server at this URL did not answer as a regional service does", next: "check the URL, and any proxy in front of the service" },
  REGION_AREA_FORBIDDEN: { exit: 77, what: "this login may not see or change that area", next: "use one of the login's areas, which `edso region whoami` lists" },
  REGION_BACKUP_DAMAGED: { exit: 65, what: "the file is not a complete backup of a region", next: "copy the file again, or use an earlier backup" },
  REGION_BAD_REQUEST: { exit: 64, what: "the regional service refused a request as invalid", next: "correct the value that the message names" },
  REGION_CERTIFICATE_UNTRUSTED: { exit: 77, what: "the regional service's TLS certificate is not trusted", next: "check the URL; if the service has its own certificate authority, name its file with --ca-file" },
  REGION_DATABASE_UNSUITABLE: { exit: 78, what: "the regional service cannot use this database", next: "create an empty UTF8 database on PostgreSQL 15 or later, with the URL's user as its owner" },
  REGION_DATA_BUSY: { exit: 75, what: "another process is using the region's embedded database", next: "wait for the other command to finish, or stop the service that is running" },
  REGION_DATA_OWNER: { exit: 77, what: "the region's data directory belongs to another user", next: "run the command as that user; for the service, use `sudo -u edso-region edso region …`" },
  REGION_EXISTS: { exit: 73, what: "a region has been created here already", next: "use it as it is, because its name, time zone and currency are fixed; for another region, choose another directory and database" },
  REGION_FOREIGN_ORIGIN: { exit: 77, what: "another web site sent a request to the regional service", next: "open the service's own address in the browser" },
  REGION_LISTEN_FAILED: { exit: 69, what: "the regional service cannot listen on its address", next: "stop the program that uses the port, or choose another address" },
  REGION_LOGIN_EXISTS: { exit: 73, what: "a login with this name exists already", next: "choose another name, or give the login a new token with `edso region login renew`" },
  REGION_LOGIN_LOCKED: { exit: 75, what: "too many invalid tokens came from this address", next: "wait a minute, then try again" },
  REGION_LOGIN_NEEDED: { exit: 77, status: 401, what: "the token or the session is missing, invalid or has ended", next: "sign in again, or ask the service's operator for a new token" },
  REGION_LOGIN_UNKNOWN: { exit: 66, what: "there is no login with this name", next: "run `edso region login list` to see the names" },
  REGION_NOT_CREATED: { exit: 78, what: "no region has been created here", next: "check --data and the database URL; run `edso region init` for a new region, or restore a backup" },
  REGION_NOT_FOUND: { exit: 66, what: "the regional service has no such route", next: "check the URL, and that the command and the service are of the same release" },
  REGION_NOT_INSTALLED: { exit: 69, what: "the regional service is installed separately", next: "unpack the release's edso-region archive in /opt and run /opt/edso-region/edso-region.mjs, as /usr/share/doc/edso/docs/guides/region/set-up.md describes" },
  REGION_REQUEST_TOO_LARGE: { exit: 65, status: 413, what: "a request to the regional service is too large", next: "send less at once" },
  REGION_ROLE_FORBIDDEN: { exit: 77, what: "this login's role may not do that", next: "use a login of the role that the message names" },
  REGION_STARTING: { exit: 69, what: "the regional service is opening or migrating its database", next: "wait, then try again" },
  REGION_TLS_INVALID: { exit: 78, what: "the regional service cannot use its TLS certificate and key", next: "use PEM files, with the server's certificate first and its unencrypted key" },
  REGION_TLS_NEEDED: { exit: 78, what: "the regional service serves plain HTTP only on a loopback address", next: "add --tls-cert and --tls-key, or name your HTTPS proxy with --behind-proxy" },
  REGION_UNREACHABLE: { exit: 69, what: "the regional service did not answer", next: "check the URL, the network, and that `edso region serve` is running" },
} as const;
