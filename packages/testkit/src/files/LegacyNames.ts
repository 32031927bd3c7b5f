/** Names in the encodings in which Excel saves "CSV" in several regions. The bytes are those of iconv. */
export interface LegacyName {
  readonly encoding: string
  readonly name: string
  /** Returns a file with this text, which is ASCII apart from the name. */
  readonly save: (text: string) => Buffer<ArrayBuffer>
}

const legacyName = (encoding: string, name: string, hex: string): LegacyName => ({
  encoding,
  name,
  save: (text) => Buffer.from(text.replaceAll(name, Buffer.from(hex, "hex").toString("latin1")), "latin1")
})

export const legacyNames: ReadonlyArray<LegacyName> = [
  legacyName("shift_jis", "山田花子", "8e52936389d48e71"),
  legacyName("windows-1256", "محمد", "e3cde3cf"),
  legacyName("windows-1251", "Иван", "c8e2e0ed"),
  legacyName("windows-1252", "Zoë Šimon", "5a6feb208a696d6f6e"),
  // Node's own decoder misreads this syllable.
  legacyName("euc-kr", "김똠", "b1e88c63")
]
