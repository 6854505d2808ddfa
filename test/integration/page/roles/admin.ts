/** The routes for the street's administration, by the roles that get past their guards. */
export const ADMITTED: Readonly<Record<string, string>> = {
  "setup owner": `
    GET /page/v1/admin/homes, POST /page/v1/admin/invite, POST /page/v1/admin/withdraw`,
  owner: `
    GET /page/v1/admin/gaps/:name, GET /page/v1/admin/moves/:account, POST /page/v1/admin/review
    POST /page/v1/admin/sign, GET /page/v1/admin/reset, POST /page/v1/admin/reset
    GET /page/v1/admin/region, GET /page/v1/admin/region/genesis, POST /page/v1/admin/region/review
    POST /page/v1/admin/region/sign, GET /page/v1/admin/recovery, POST /page/v1/admin/recovery/review
    POST /page/v1/admin/recovery/sign, POST /page/v1/admin/recovery/confirm`,
};
