/** Decodes a page in the encoding that it declares by the WHATWG standard HTML, or else as UTF-8. */
import { Result } from "effect"
import { MIMEType } from "node:util"

/** Many pages declare their encoding after long scripts or comments. The search blocks the event loop. */
const maxPrescanBytes = 128 * 1024

/** Undefined if the page is not text in that encoding. */
export const decode = async (bytes: Buffer, contentType: string): Promise<string | undefined> => {
  const { default: sniff } = await import("html-encoding-sniffer")
  const { makeDecoder } = await import("@rookery/domain/text/Encoding")
  const type = Result.getOrUndefined(Result.try(() => new MIMEType(contentType)))
  const transportLayerEncodingLabel = type?.params.get("charset") ?? undefined
  const encoding = sniff(bytes, { transportLayerEncodingLabel, defaultEncoding: "UTF-8", maxPrescanBytes })
  // Not as the last part, since our size limit may have cut the page within a character.
  return Result.getOrUndefined(Result.try(() => makeDecoder(encoding)(bytes, false)))
}
