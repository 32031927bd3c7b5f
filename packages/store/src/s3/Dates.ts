/**
 * Removes the dates from responses before the SDK parses them. We use none, and the SDK throws if a store writes one in
 * another format than Amazon does.
 */
import type * as Sdk from "@aws-sdk/client-s3"
import { Readable } from "node:stream"
import { text } from "node:stream/consumers"

/** Not `date`, by which the SDK corrects its clock. */
const dateHeader = /^(?:last-modified|expires)$|-date$/
const dateElement = /<(LastModified|Initiated|RestoreExpiryDate)>[^<]{0,100}<\/\1>/g

export const ignoreIn = (client: Sdk.S3Client): Sdk.S3Client => {
  client.middlewareStack.add((next, { commandName }) => async (request) => {
    const result = await next(request)
    const response = result.response as { headers: Record<string, string>; body: Readable }
    response.headers = Object.fromEntries(Object.entries(response.headers).filter(([name]) => !dateHeader.test(name)))
    if (commandName?.startsWith("List") === true) {
      response.body = Readable.from([Buffer.from((await text(response.body)).replaceAll(dateElement, ""))])
    }
    return result
  }, { step: "deserialize", priority: "low" })
  return client
}
