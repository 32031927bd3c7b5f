/** `s3/Requests` for programs that were written against a release. */
export * from "../src/s3/Requests.ts"
/** @public */
export {
  makeClient as asker,
  requestText as askText,
  requestXml as askXml,
  type S3Client as Ask,
  truncatedResponse as brokenAnswer,
  withRetries as patiently
} from "../src/s3/Requests.ts"
