/**
 * Makes text of the bytes of a file, and never guesses the encoding (I17). In browsers the library passes on their own
 * decoder. It replaces Node's, which misreads parts of EUC-KR and Big5.
 */
import { getBOMEncoding, labelToName, legacyHookDecode, TextDecoder } from "@exodus/bytes/encoding-browser.js"

/** The message has the cause. The remedy depends on the caller. */
export class NotText extends Error {
  readonly fault: "badByte" | "nul"
  /** If the file has a byte order mark, naming another encoding is no remedy. */
  readonly isMarked: boolean
  constructor(fault: NotText["fault"], encoding: string, isMarked: boolean) {
    super(fault === "nul" ? "it has NUL characters" : `it is not ${labelToName(encoding)} text`)
    this.fault = fault
    this.isMarked = isMarked
  }
}

/** Whether the WHATWG standard Encoding has a decoder with this name. */
export const isKnown = (name: string): boolean => ![null, "replacement"].includes(labelToName(name))

/** Takes the parts of one file in order. A part but the last may end within a character. Throws {@link NotText}. */
type Decode = (bytes: Uint8Array, isLast: boolean) => string

/** As in browsers, a byte order mark overrules `encoding`, which must be {@link isKnown}. */
export const makeDecoder = (encoding: string = "utf-8"): Decode => {
  let decoder: InstanceType<typeof TextDecoder> | undefined
  let mark: string | null = null
  return (bytes, isLast) => {
    if (decoder === undefined) mark = getBOMEncoding(bytes)
    decoder ??= new TextDecoder(mark ?? encoding, { fatal: true })
    let text: string
    try {
      text = decoder.decode(bytes, { stream: !isLast })
    } catch {
      throw new NotText("badByte", decoder.encoding, mark !== null)
    }
    // Encodings such as Windows-1252 accept any bytes, and UTF-8 accepts the UTF-16 of Latin letters.
    if (text.includes("\0")) throw new NotText("nul", decoder.encoding, mark !== null)
    return text
  }
}

/** Returns the text of a whole file. Throws {@link NotText}. */
export const decode = (bytes: Uint8Array, encoding?: string): string => makeDecoder(encoding)(bytes, true)

/** Bad bytes become U+FFFD. For a caller that uses only parts of the text, and checks these parts. */
export const decodeLossy = (bytes: Uint8Array, encoding?: string): string => legacyHookDecode(bytes, encoding)
