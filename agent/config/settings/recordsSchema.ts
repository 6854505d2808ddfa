/** Settings for encrypted load profiles (records) and for external storage of them. */
import * as z from "zod";

/** The URL must not contain credentials or a query, because the configuration is displayed and logged. */
const ADDRESS = /^https?:\/\/([\w.-]{1,253}|\[[\da-fA-F:]+\])(:\d+)?(\/[\w./-]{0,500})?$/;

/** Returns the schema of a setting that holds an HTTP or HTTPS URL. */
export const httpAddress = (description: string, example: string) =>
  z
    .string()
    .refine((url) => ADDRESS.test(url) && URL.canParse(url))
    .meta({
      description,
      form: "http://HOST or https://HOST, with an optional :PORT and path, and no user name or password",
      examples: [example],
    });

const identifier = z.string().regex(/^[\w.+=@-]{1,128}$/);
const form = "letters and digits, without spaces";

/** The `records` section of the configuration. */
export const recordsSchema = z
  .strictObject({
    make: z
      .boolean()
      .default(true)
      .meta({ description: "Whether to create an encrypted record from each day of the load profile." }),
    maxMebibytes: z.int().min(16).max(65_536).default(256).meta({
      description: "Maximum disk space for encrypted records. Copies held for neighbours are deleted first.",
      unit: "MiB",
    }),
  })
  .prefault({})
  .meta({
    description:
      "Encrypted load profiles (records). They are used only if the street's GridAdmin has enabled them.",
  });

/** The `objectStore` section of the configuration. */
export const objectStoreSchema = z
  .strictObject({
    url: httpAddress("URL of the S3 bucket, optionally followed by a folder.", "https://nas.local:9000/edso"),
    region: identifier.default("us-east-1").meta({ description: "S3 region used to sign requests.", form }),
    accessKeyId: identifier.meta({ description: "S3 access key id.", form, examples: ["edso"] }),
    secretFile: z
      .string()
      .min(1)
      .max(4096)
      .meta({
        description:
          "File whose first line is the S3 secret access key. A relative path starts at dataDirectory.",
        examples: ["store-secret"],
      }),
  })
  .optional()
  .meta({
    description: "Your own S3-compatible object store, which receives a copy of your encrypted records.",
  });

/** The `ipfs` section of the configuration. */
export const ipfsSchema = z
  .strictObject({ url: httpAddress("URL of the IPFS node's RPC API.", "http://127.0.0.1:5001") })
  .optional()
  .meta({
    description:
      "Your own IPFS node, which pins your encrypted records. Anyone can then copy them in encrypted form.",
  });
