/** Decodes a page in the encoding that it declares by the WHATWG standard HTML, or else as UTF-8. */
import { Result } from "effect"
import { MIMEType } from "node:util"

/** Many pages declare their encoding after long scripts or comments. The search blocks the event loop. */
const maxPrescanBytes = 128 * 1024

/**
 * Returns the text that browsers show. A second text follows if the page itself declares another encoding than its
 * header, unless that says UTF-8, in which other text is invalid. Bad bytes become U+FFFD.
 */
export const readingsOf = async (bytes: Buffer, contentType: string): Promise<ReadonlyArray<string>> => {
  const { default: sniff } = await import("html-encoding-sniffer")
  const { decodeLossy } = await import("@rookery/domain/text/Encoding")
  const type = Result.getOrUndefined(Result.try(() => new MIMEType(contentType)))
  const transportLayerEncodingLabel = type?.params.get("charset") ?? undefined
  const encoding = sniff(bytes, { transportLayerEncodingLabel, defaultEncoding: "UTF-8", maxPrescanBytes })
  const own = transportLayerEncodingLabel && encoding !== "UTF-8"
    ? sniff(bytes, { defaultEncoding: encoding, maxPrescanBytes })
    : encoding
  return Array.from(new Set([encoding, own]), (name) => decodeLossy(bytes, name))
}
