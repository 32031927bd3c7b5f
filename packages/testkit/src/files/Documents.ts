/** Makes small files with the structure that office programs, archivers and editors write. */
import { crc32, deflateRawSync } from "node:zlib"

export const awkwardName = '"; <b>报告.pdf'

/** Little-endian numbers, each as its value and its size in bytes. */
const numbers = (...fields: ReadonlyArray<readonly [number, number]>): Buffer =>
  Buffer.concat(fields.map(([value, size]) => {
    const bytes = Buffer.alloc(8)
    bytes.writeBigUInt64LE(BigInt(value))
    return bytes.subarray(0, size)
  }))

const latin1 = (text: string): Buffer => Buffer.from(text, "latin1")

/** The first entry is not compressed. With a password, contents are noise after a header of 12 bytes. */
export const zip = (
  entries: Record<string, string | Buffer>,
  { hasPassword = false, isZip64 = false } = {}
): Buffer => {
  const [locals, centrals] = [[] as Array<Buffer>, [] as Array<Buffer>]
  for (const [i, [name, content]] of Object.entries(entries).entries()) {
    const plain = Buffer.from(content)
    const packed = i === 0 ? plain : deflateRawSync(plain)
    const data = hasPassword
      ? Buffer.concat([Buffer.alloc(12), packed]).map((byte, at) => byte ^ (at * 97 + 5))
      : packed
    const shared = Buffer.concat([
      numbers([20, 2], [Number(hasPassword), 2], [i === 0 ? 0 : 8, 2], [0x21_0000, 4], [crc32(plain), 4]),
      numbers([data.length, 4], [plain.length, 4], [name.length, 2], [0, 2])
    ])
    const place = numbers([0, 6], [0, 4], [Buffer.concat(locals).length, 4])
    centrals.push(latin1("PK\x01\x02\x14\0"), shared, place, latin1(name))
    locals.push(latin1("PK\x03\x04"), shared, latin1(name), Buffer.from(data))
  }
  const [body, directory, count] = [Buffer.concat(locals), Buffer.concat(centrals), Object.keys(entries).length]
  const large = [
    latin1("PK\x06\x06"),
    numbers([44, 8], [45, 2], [45, 2], [0, 8], [count, 8], [count, 8], [directory.length, 8], [body.length, 8]),
    latin1("PK\x06\x07"),
    numbers([0, 4], [body.length + directory.length, 8], [1, 4])
  ]
  const start = isZip64 ? 0xffff_ffff : body.length
  const end = numbers([0, 4], [count, 2], [count, 2], [directory.length, 4], [start, 4], [0, 2])
  return Buffer.concat([body, directory, ...isZip64 ? large : [], latin1("PK\x05\x06"), end])
}

export const openDocument = (type: string): Buffer =>
  zip({
    "mimetype": `application/vnd.oasis.opendocument.${type}`,
    "content.xml": "<office:document-content/>",
    "META-INF/manifest.xml": "<manifest:manifest/>"
  })

/** In the order of LibreOffice, which writes the content types last. */
export const openXml = (main: string, options = {}): Buffer =>
  zip({ "_rels/.rels": "<Relationships/>", [main]: "<document/>", "[Content_Types].xml": "<Types/>" }, options)

/** A compound file with empty streams: its header, one sector of the allocation table, and one of the directory. */
export const compound = (...streams: ReadonlyArray<string>): Buffer => {
  const [free, end] = [0xffff_ffff, 0xffff_fffe]
  const sector = (...start: ReadonlyArray<Buffer>) => Buffer.concat([...start, Buffer.alloc(512, 0xff)], 512)
  const entries = ["Root Entry", ...streams].map((name, i) => {
    const next = i < streams.length ? i + 1 : free
    const links = numbers([free, 4], [i === 0 ? free : next, 4], [i === 0 ? next : free, 4])
    const about = numbers([2 * name.length + 2, 2], [i === 0 ? 5 : 2, 1], [1, 1])
    return Buffer.concat([Buffer.concat([Buffer.from(name, "utf16le")], 64), about, links], 128)
  })
  return Buffer.concat([
    sector(
      Buffer.concat([latin1("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")], 24),
      numbers([0x3e, 2], [3, 2], [0xfffe, 2], [9, 2], [6, 8], [0, 4], [1, 4], [1, 4], [0, 4], [4_096, 4]),
      numbers([end, 4], [0, 4], [end, 4], [0, 4], [0, 4])
    ),
    sector(numbers([0xffff_fffd, 4], [end, 4])),
    Buffer.concat(entries, 512)
  ])
}

/** One empty page. */
export const pdf = (): Buffer => {
  const objects = [
    "/Catalog /Pages 2 0 R",
    "/Pages /Kids [3 0 R] /Count 1",
    "/Page /Parent 2 0 R /MediaBox [0 0 99 99]"
  ]
  let [text, table] = [`%PDF-1.7\n%\xe2\xe3\xcf\xd3\n`, "xref\n0 4\n0000000000 65535 f \n"]
  for (const [i, object] of objects.entries()) {
    table += `${String(text.length).padStart(10, "0")} 00000 n \n`
    text += `${i + 1} 0 obj\n<< /Type ${object} >>\nendobj\n`
  }
  return latin1(`${text}${table}trailer\n<< /Size 4 /Root 1 0 R >>\nstartxref\n${text.length}\n%%EOF\n`)
}

/** The body of an upload. */
export const formOf = (name: string, bytes: Uint8Array): FormData => {
  const form = new FormData()
  form.set("file", new File([new Uint8Array(bytes)], name))
  return form
}
