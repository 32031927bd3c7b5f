/** Tests what the import commands say about a file that they cannot decode. */
import { expect, it } from "@effect/vitest"
import { gzipSync } from "node:zlib"
import * as TableFile from "../../src/admin/tables/TableFile.ts"
import { useFiles } from "./Files.ts"

const { fileWith } = useFiles()
const latin1 = (text: string) => Buffer.from(text, "latin1")
const utf16 = (text: string) => Buffer.from(text, "utf16le")
const refusalOf = (content: Uint8Array, encoding?: string) =>
  TableFile.open(fileWith(content), encoding).then(() => "accepted", (error) => error.message)

const MARK = "\xef\xbb\xbf"
const many = "1,ann,Zo\xc3\xab and Bob\n".repeat(7_001)

it.each([
  ["the first byte", latin1("\xff\n"), 1],
  ["the third byte", latin1("a\n\xff\n"), 2],
  ["a late line", latin1(`${many}Zo\xeb\n\xff\n`), 7_002],
  ["a late line in gzip", gzipSync(latin1(`${many}Zo\xeb\n${many}`)), 7_002],
  ["a character that the end cuts off", latin1(`${many}Zo\xc3`), 7_002],
  ["the last byte of a chunk", latin1(`${"a\n".padEnd(2 ** 16 - 1, "b")}\xc3\nc\n`), 2],
  ["lines that end with CR LF", latin1("a\r\nb\r\n\xff\r\n"), 3],
  ["lines that end with CR", latin1("a\rb\r\xff\r"), 3],
  ["a NUL before a bad byte", latin1("a\n\0\n\xff\n"), 2],
  ["UTF-8 with a mark", latin1(`${MARK}\n\xeb\n`), 2, "windows-1252"],
  ["UTF-16LE", utf16("\ufeff上\n\ud800\nb\n"), 2],
  ["UTF-16BE", utf16("\ufeff上\n\ud800\nb\n").swap16(), 2],
  ["Shift_JIS", latin1(`${"a\x8e\x52\x93\x63\x89\xd4\n".repeat(20_000)}\x8e\nb\n`), 20_001, "shift_jis"]
])("names the line of the first fault: %s", async (_, content, line, encoding?) => {
  expect(await refusalOf(content, encoding)).toMatch(new RegExp(`^line ${line}: `))
})

it("suggests no single encoding, since a file may mix several", async () => {
  const refusal = await refusalOf(latin1("id,username,display_name\n1,ann,Zo\xc3\xab\n2,bob,Zo\xeb\n"))
  expect(refusal).toMatch(/If all of the file has one encoding.*--encoding.*shift_jis.*Otherwise correct that line/)
  expect(refusal).not.toContain("--encoding windows")
})

it.each([
  [latin1(`${MARK}a\nZo\xeb\n`), /not UTF-8 text.*byte order mark.*Correct that line/],
  [latin1(`${MARK}a\n\0\n`), /NUL characters.*Remove them/],
  [utf16("\ufeffa\n\0\n"), /NUL characters.*Remove them/]
])("asks for no encoding if a byte order mark would overrule it (%#)", async (content, remedy) => {
  const refusal = await refusalOf(content)
  expect(refusal).toMatch(remedy)
  expect(refusal).not.toMatch(/--encoding|unmarked/)
})

it("suggests only UTF-16 for NUL characters, which no other encoding removes", async () => {
  const refusal = await refusalOf(utf16("a,b\n"))
  expect(refusal).toMatch(/NUL characters.*--encoding utf-16le.*remove/)
  expect(refusal).not.toContain("windows-1252")
})
