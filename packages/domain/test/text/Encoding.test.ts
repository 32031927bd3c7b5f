import { legacyNames } from "@rookery/testkit/files/LegacyNames"
import { gzipSync } from "node:zlib"
import { expect, it } from "vitest"
import { decode, isKnown, makeDecoder, NotText } from "../../src/text/Encoding.ts"

const text = "名,b\r\n1,2\r\n"
const utf16 = (content: string) => Buffer.from(content, "utf16le")

it.each(legacyNames)("refuses $name in $encoding, unless that encoding is named", ({ encoding, name, save }) => {
  expect(() => decode(save(name))).toThrow(/^it is not UTF-8 text$/)
  expect(decode(save(name), encoding)).toBe(name)
})

it("reads UTF-8, or what a byte order mark says, whichever encoding is named", () => {
  expect(decode(Buffer.from(text))).toBe(text)
  for (const bytes of [Buffer.from(`\uFEFF${text}`), utf16(`\uFEFF${text}`), utf16(`\uFEFF${text}`).swap16()]) {
    expect([decode(bytes), decode(bytes, "windows-1252"), decode(bytes, "utf-16")]).toEqual([text, text, text])
  }
})

it("reads UTF-16 without a mark only by its name", () => {
  expect(() => decode(utf16("a,b\n"))).toThrow("it has NUL characters")
  expect(decode(utf16(text), "utf-16le")).toBe(text)
})

it("refuses binary files and UTF-32, also in an encoding that accepts any bytes", () => {
  const files = [Buffer.from("PK\x03\x04\x14\0\x06\0"), gzipSync(text), Buffer.from([0xff, 0xfe, 0, 0, 0x31, 0, 0, 0])]
  for (const bytes of files) {
    for (const encoding of [undefined, "windows-1252"]) expect(() => decode(bytes, encoding)).toThrow(NotText)
  }
})

it("joins a character that lies across two parts, and refuses one that the end cuts off", () => {
  const bytes = legacyNames[0].save("山田花子")
  const next = makeDecoder("shift_jis")
  expect([next(bytes.subarray(0, 3), false), next(bytes.subarray(3), true)]).toEqual(["山", "田花子"])
  expect(() => decode(bytes.subarray(0, -1), "shift_jis")).toThrow("it is not Shift_JIS text")
})

it("knows the names of encodings that can be decoded", () => {
  const names = ["Shift_JIS", "sjis", "cp1251", "latin1", "", "klingon", "utf-32", "iso-2022-kr"]
  expect(names.filter(isKnown)).toEqual(["Shift_JIS", "sjis", "cp1251", "latin1"])
})
