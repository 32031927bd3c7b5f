/** Checks the writers of CSV, terminal lines and e-mail addresses with real parsers (I16). */
import { assert, describe, inject, it } from "@effect/vitest"
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import * as CsvWriter from "@rookery/domain/tables/CsvWriter"
import * as TerminalText from "@rookery/domain/text/TerminalText"
import { awkwardText } from "@rookery/testkit/AwkwardText"
import * as Seeded from "@rookery/testkit/Seeded"
import { parse } from "csv-parse/sync"
import { addressParser } from "postal-mime"

const seed = inject("oracleSeed")
const again = `ROOKERY_SEED=${seed}`

describe("the CSV writer", () => {
  it("writes any table so that no cell is a formula, and a reader gets the same table back", () => {
    const random = Seeded.make(seed)
    for (let run = 0; run < 1_000; run++) {
      const width = 1 + random.int(4)
      const table = Array.from(
        { length: 1 + random.int(4) },
        () => Array.from({ length: width }, () => awkwardText(random, 4))
      )
      const cells = parse(table.map(CsvWriter.lineOf).join(""), { bom: true, record_delimiter: ["\r\n", "\n", "\r"] })
      for (const cell of cells.flat()) assert.notMatch(cell, /^[\t\r]|^\s*[=+@＝-]/, again)
      assert.deepStrictEqual(cells.map((row) => row.map(CsvWriter.unescapeFormula)), table, again)
    }
  })

  it("leaves numbers and ordinary texts as they are, and quotes what other spreadsheets split", () => {
    assert.strictEqual(
      CsvWriter.lineOf(["ann@example.org", "'tis", -1.5, 2n ** 60n, true]),
      "ann@example.org,'tis,-1.5,1152921504606846976,true\n"
    )
    assert.strictEqual(CsvWriter.lineOf(["a;=1", "=1", "'=1"]), "\"a;'=1\",'=1,''=1\n")
  })

  it("writes no formula for a spreadsheet that splits at semicolons or tabs, and so sees no quotes", () => {
    for (const text of ["a;=1+1;", "a\t@b", "a\n=1", "a; \r\n +1", 'a;"=1', "a;'=1", " \n=1"]) {
      const line = CsvWriter.lineOf(["id", text])
      for (const cell of line.split(/[;\t\r\n]/)) assert.notMatch(cell, /^[\s"]*[=+@-]/, text)
      assert.strictEqual(CsvWriter.unescapeFormula(parse(line, { record_delimiter: "\n" })[0][1]), text)
    }
  })
})

describe("a text for the terminal", () => {
  it("has no control character, and keeps its content", () => {
    const random = Seeded.make(seed)
    for (let run = 0; run < 1_000; run++) {
      const text = awkwardText(random)
      assert.notMatch(TerminalText.quoted(text), /[\p{Cc}\u2028\u202E]/u, again)
      assert.strictEqual(JSON.parse(TerminalText.quoted(text)), text, again)
    }
  })
})

describe("an e-mail address", () => {
  it("may have the forms that people use", () => {
    for (const address of [
      "a@b.co",
      "o'neil+birds@mail.example.org",
      "first.last@xn--bcher-kva.example",
      "jörg@bücher.example",
      "用户@例子.中国",
      "12345@163.com"
    ]) {
      assert.isTrue(EmailAddress.isPublic(address), address)
    }
    assert.deepStrictEqual(
      [
        EmailAddress.isValid("root@localhost"),
        EmailAddress.isPublic("root@localhost"),
        EmailAddress.isPublic("a@127.0.0.1")
      ],
      [true, false, false]
    )
  })

  it("is refused if it names a list, a name, a route or nothing", () => {
    const before = [
      "x,",
      "x;",
      "x:",
      "x ",
      "<",
      "(x)",
      '"x"',
      "x\\",
      "x\r\nBcc: ",
      "x%",
      "x!",
      "=?utf-8?q?x?=",
      "x@",
      ".",
      "x..",
      "x，",
      "\u200B",
      "\u3164",
      "x".repeat(60)
    ]
    const after = [",x", ">", ".", "-", "..com", "(x)", "\n", "/x", "。cn"]
    const others = [
      "",
      "@",
      "victim",
      "victim@",
      "@example.org",
      "victim@[127.0.0.1]",
      "victim@ｅxample.org",
      `a@${"b.".repeat(130)}org`
    ]
    for (const address of [
      ...before.map((x) => `${x}victim@example.org`),
      ...after.map((x) => `victim@example.org${x}`),
      ...others
    ]) {
      assert.isFalse(EmailAddress.isValid(address), address)
    }
  })

  it("is the same one mailbox for a mail parser, whenever it is accepted", () => {
    const random = Seeded.make(seed)
    const accepted = Array.from(
      { length: 5_000 },
      () => `${awkwardText(random, 2)}v${awkwardText(random, 1)}@example.org`
    ).filter(EmailAddress.isValid)
    assert.isAbove(accepted.length, 100)
    for (const address of accepted) {
      assert.deepStrictEqual(addressParser(address).map((one) => one.address), [address], again)
    }
  })
})
