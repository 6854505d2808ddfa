/** The settings of records. */
import * as z from "zod";

/** Without a login or a query: the configuration is shown and logged. */
const ADDRESS = /^https?:\/\/([\w.-]{1,253}|\[[\da-fA-F:]+\])(:\d+)?(\/[\w./-]{0,500})?$/;

const address = (description: string, example: string) =>
  z
    .string()
    .refine((url) => ADDRESS.test(url) && URL.canParse(url))
    .meta({
      description,
      form: "http://HOST or https://HOST, with or without :PORT and a path, without user and password",
      examples: [example],
    });

const word = z.string().regex(/^[\w.+=@-]{1,128}$/);
const form = "letters and digits, without spaces";

/** `records` of the configuration. */
export const recordsSchema = z
  .strictObject({
    make: z
      .boolean()
      .default(true)
      .meta({ description: "Whether each day of the profile becomes a record." }),
    maxMebibytes: z
      .int()
      .min(16)
      .max(65_536)
      .default(256)
      .meta({ description: "Most room for records; those of neighbours go first.", unit: "MiB" }),
  })
  .prefault({})
  .meta({ description: "Encrypted records, in a street whose GridAdmin has permitted them." });

/** `objectStore` of the configuration. */
export const objectStoreSchema = z
  .strictObject({
    url: address("The bucket, with a folder or without.", "https://nas.local:9000/edso"),
    region: word.default("us-east-1").meta({ description: "Region that requests are signed for.", form }),
    accessKeyId: word.meta({ description: "Name of the access key.", form, examples: ["edso"] }),
    secretFile: z
      .string()
      .min(1)
      .max(4096)
      .meta({
        description: "File whose first line is that key's secret, from dataDirectory.",
        examples: ["store-secret"],
      }),
  })
  .optional()
  .meta({ description: "A store of your own that speaks S3: it gets a copy of your records." });

/** `ipfs` of the configuration. */
export const ipfsSchema = z
  .strictObject({ url: address("Its RPC port.", "http://127.0.0.1:5001") })
  .optional()
  .meta({ description: "An IPFS node of your own: it pins your records, encrypted, for anybody to copy." });
