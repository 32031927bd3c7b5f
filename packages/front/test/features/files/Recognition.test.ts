import { assert, describe, it } from "@effect/vitest"
import * as FileFormats from "@rookery/domain/files/FileFormats"
import * as FileName from "@rookery/domain/files/FileName"
import { awkwardName, compound, openDocument, openXml, pdf, zip } from "@rookery/testkit/files/Documents"
import * as Seeded from "@rookery/testkit/Seeded"
import { dispositionOf } from "../../../src/features/files/FileDownload.ts"
import { formatOf } from "../../../src/features/files/Recognition.ts"

const latin1 = (text: string) => Buffer.from(text, "latin1")
const utf16 = (text: string) => Buffer.from(text, "utf16le")
const letter = openXml("word/document.xml")

const files: ReadonlyArray<readonly [what: string, bytes: Buffer, format: string | undefined]> = [
  ["a PDF", pdf(), "pdf"],
  ["a PDF after a server's warning", Buffer.concat([latin1("Notice: x\r\n"), pdf()]), "pdf"],
  ["a text about PDF", latin1("It begins with %PDF-1.7"), "txt"],
  ["Word", letter, "docx"],
  ["Excel as ZIP64", openXml("xl/workbook.xml", { isZip64: true }), "xlsx"],
  ["PowerPoint", openXml("ppt/presentation.xml"), "pptx"],
  ["Word with a password", compound("EncryptionInfo", "EncryptedPackage"), "docx"],
  ["Word 97", compound("1Table", "WordDocument"), "doc"],
  ["Excel 97", compound("Workbook"), "xls"],
  ["PowerPoint 97", compound("Current User", "PowerPoint Document"), "ppt"],
  ["Outlook", compound("__substg1.0_0037001F", "__properties_version1.0"), "msg"],
  ["Visio", compound("VisioDocument"), "vsd"],
  ["Publisher", compound("Contents", "EscherStm"), "pub"],
  ["an installer", compound("\u4840\u3f3f\u4577"), undefined],
  ["Writer", openDocument("text"), "odt"],
  ["a template of Calc", openDocument("spreadsheet-template"), "ods"],
  ["Impress", openDocument("presentation"), "odp"],
  ["RTF", latin1("{\\rtf1\\ansi Hello}"), "rtf"],
  ["a ZIP", zip({ "a.txt": "a" }), "zip"],
  ["a ZIP with a password", zip({ "a.txt": "a" }, { hasPassword: true }), "zip"],
  ["a ZIP of a document", zip({ "a.docx": letter }), "zip"],
  ["a ZIP of a PDF", zip({ "a.pdf": pdf() }), "zip"],
  ["a ZIP without entries", zip({}), "zip"],
  ["half a document", letter.subarray(0, -30), "cut off"],
  ["UTF-8 with a BOM", Buffer.from("\ufeff名前;Größe\r\n"), "txt"],
  ["UTF-16LE", utf16("\ufeff报告"), "txt"],
  ["UTF-16BE", utf16("\ufeffa\tb\r\n").swap16(), "txt"],
  ["UTF-16 without a BOM", utf16("a\tb\r\n"), "txt"],
  ["Windows-1252", latin1("Gr\xf6\xdfe: 5 \x80\r\n\x1a"), "txt"],
  ["a log with colours", latin1("\x1b[31mfailed\x1b[0m\n"), "txt"],
  ["a text with a stray bell", latin1(`${"word ".repeat(30)}\x07`), "txt"],
  ["a text that begins like a picture", latin1("GIF87a is older than GIF89a"), "txt"],
  ["the start of a JPEG", latin1("\xff\xd8\xff"), undefined],
  ["a page", latin1("<!DOCTYPE html><script>alert(1)</script>"), undefined],
  ["a drawing", Buffer.from('\ufeff<?xml version="1.0"?><svg onload="alert(1)"/>'), undefined],
  ["a program", Buffer.concat([latin1("MZ\x90")], 600), undefined],
  ["a text that ends as a program", Buffer.concat([Buffer.alloc(70_000, "a"), latin1("\x7fELF\0")]), undefined],
  ["a picture with a PDF in it", Buffer.concat([latin1("\xff\xd8\xff\xe0\0"), pdf()]), undefined]
]

describe("the format of a file", () => {
  it.each(files)("is that of its content, whatever its name: %s", (_, bytes, format) => {
    for (const name of ["", "a.exe", "a.png", "a.pdf", "a.txt", "a.zip"]) {
      assert.strictEqual(formatOf(bytes, name), format)
    }
  })

  it("follows the name only where the content leaves a choice", () => {
    assert.strictEqual(formatOf(compound("EncryptionInfo", "EncryptedPackage"), "Marks.XLSX"), "xlsx")
    assert.strictEqual(formatOf(compound("WordDocument", "Workbook"), "embeds a letter.xls"), "xls")
    const repacked = zip({ "META-INF/manifest.xml": "", "mimetype": "application/vnd.oasis.opendocument.spreadsheet" })
    assert.strictEqual(formatOf(repacked, "a.ods"), "ods")
    const ofEmpty = ["a.docx", "a.md", "a.jpg", ""].map((name) => formatOf(Buffer.alloc(0), name))
    assert.deepStrictEqual(ofEmpty, ["docx", "txt", undefined, undefined])
  })

  it("is known or refused for any damaged file", () => {
    const random = Seeded.make(1)
    const places = (length: number) => Array.from({ length }, (_, i) => i)
    for (let round = 0; round < 1_000; round++) {
      const bytes = Buffer.from(random.pick(files)[1].subarray(0, 2_000))
      const at = places(bytes.length)
      for (let n = 0; n < 4; n++) bytes[random.pick(at)] = random.pick([0, 1, 2, 0x7f, 0xff])
      const format = formatOf(random.chance(0.3) ? bytes.subarray(0, random.pick(at)) : bytes, "a")
      assert.include([...FileFormats.all, "cut off", undefined], format)
    }
  })
})

describe("the name of a file", () => {
  it("keeps every script, and loses paths and what would disguise its ending", () => {
    for (const name of [awkwardName, "می\u200cخواهم.pdf", "👩\u200d🏫 100%.pdf"]) {
      assert.strictEqual(FileName.of(name, "pdf"), name)
    }
    const changed = { "Gro\u0308ße.pdf": "Größe.pdf", "a\u202efdp.exe": "afdp.exe", "../a\r\n": "..a", " ": "file.pdf" }
    for (const [sent, name] of Object.entries(changed)) assert.strictEqual(FileName.of(sent, "pdf"), name)
    assert.strictEqual(FileName.of(`a${"🐦".repeat(200)}.pdf`, "pdf"), `a${"🐦".repeat(124)}….pdf`)
  })

  it("keeps an ending that its format has, unless systems run it", () => {
    for (
      const [format, kept, others] of [
        ["txt", "pgn ged eml kml musicxml", "py sh ps1 vbs hta reg url rdp iqy slk mht desktop unknown"],
        ["zip", "mscz kmz apkg xmind 3mf", "jar apk msix xpi oxt xlam unknown"]
      ] as const
    ) {
      const all = `${kept} ${others}`.split(" ")
      assert.strictEqual(
        all.filter((one) => FileName.saved({ format, name: `a.${one}` }) === `a.${one}`).join(" "),
        kept
      )
    }
  })

  it("gets the ending of its content when it is saved", () => {
    const saved = ["a.html", "a.svg", "a.xml", "a.bat", "a.js", "a.txt.", "a.CSV", "a"].map((name) =>
      FileName.saved({ format: "txt", name })
    )
    assert.deepStrictEqual(
      saved,
      ["a.html.txt", "a.svg.txt", "a.xml.txt", "a.bat.txt", "a.js.txt", "a.txt..txt", "a.CSV", "a.txt"]
    )
    assert.strictEqual(
      dispositionOf({ format: "zip", name: "it's (1).jar" }),
      `attachment; filename="it_s (1).jar.zip"; filename*=UTF-8''it%27s%20%281%29.jar.zip`
    )
  })
})
