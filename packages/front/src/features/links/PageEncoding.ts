/** Decodes a page by the WHATWG standards HTML and Encoding. */
import { Result } from "effect"
import { MIMEType } from "node:util"

/** Many pages declare their encoding after long scripts or comments. The search blocks the event loop. */
const maxPrescanBytes = 128 * 1024

/** A page that declares no encoding is read as UTF-8. Bad bytes become U+FFFD. */
export const decode = async (bytes: Buffer, contentType: string): Promise<string> => {
  const { default: sniff } = await import("html-encoding-sniffer")
  // Node's own decoder differs from browsers: its `euc-kr`, for one, lacks the syllables that Windows added.
  const { legacyHookDecode } = await import("@exodus/bytes/encoding.js")
  const type = Result.getOrUndefined(Result.try(() => new MIMEType(contentType)))
  const transportLayerEncodingLabel = type?.params.get("charset") ?? undefined
  const encoding = sniff(bytes, { transportLayerEncodingLabel, defaultEncoding: "UTF-8", maxPrescanBytes })
  return legacyHookDecode(bytes, encoding)
}
