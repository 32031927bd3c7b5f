import * as Seeded from "@rookery/testkit/Seeded"
import { describe, expect, it } from "vitest"
import { lineOf } from "../../src/tables/CsvWriter.ts"
import { type Row, ROW_LENGTH_MAX, TableError } from "../../src/tables/Records.ts"
import * as Table from "../../src/tables/Table.ts"
import { booleanIn, decimalMarkOf, idIn, isRoundedId, numberIn } from "../../src/tables/Values.ts"

const shape: Table.Shape = { isHeader: (cells) => cells[0] === "first" && cells[1] === "second" }
const cellsOf = (text: string) => Table.read(text, shape).rows.map(({ cells }) => cells)

const pieces = [
  "a",
  "7",
  "é",
  "李",
  "👩🏽",
  ",",
  ";",
  "\t",
  "|",
  " ",
  "\u00a0",
  '"',
  '""',
  "'",
  "\n",
  "#",
  "%",
  "=",
  "-",
  "@",
  "\\"
]
const cellFrom = (random: Seeded.Seeded): string =>
  Array.from({ length: random.int(5) }, () => random.pick(pieces)).join("")

const tableFrom = (random: Seeded.Seeded, height: number, cell: () => string): Array<Array<string>> => {
  const width = 2 + random.int(3)
  const rows = Array.from({ length: height }, () => Array.from({ length: width }, cell))
  return [
    ["first", "second", "third", "fourth"].slice(0, width),
    ...rows.filter((cells) => cells.some((one) => one !== ""))
  ]
}

/** Reads a text in parts of random sizes. */
const readInParts = (random: Seeded.Seeded, text: string): Array<Row> => {
  const read = Table.makeReader(shape)
  const rows: Array<Row> = []
  for (let at = 0; at < text.length;) {
    const end = at + 1 + random.int(text.length > 2_000 ? 300 : 10)
    rows.push(...read(text.slice(at, end), false)?.rows ?? [])
    at = end
  }
  return [...rows, ...read("", true)!.rows]
}

const seeds = (count: number): Array<number> => Array.from({ length: count }, (_, seed) => seed)

describe("a table", () => {
  it("has the same cells and right line numbers with any separator, line end, quoting and parts", () => {
    for (const seed of seeds(200)) {
      const random = Seeded.make(seed)
      // Some are longer than the start that the reader waits for.
      const table = tableFrom(
        random,
        seed % 50 === 0 ? 1_500 : random.int(8),
        // Without apostrophes that the reader takes for the escape of a formula.
        () => cellFrom(random).replaceAll(/(^|[;\t\n])'+/g, "$1")
      )
      const [separator, end] = [random.pick([",", ";", "\t", "|"]), random.pick(["\n", "\r\n", "\r"])]
      const [quotesAll, padding] = [random.chance(0.3), random.pick(["", "", " "])]
      const written = (cell: string): string =>
        quotesAll || cell.includes(separator) || /\n|^["#%\s]|\s$/.test(cell)
          ? `"${cell.replaceAll('"', '""')}"`
          : cell
      let text = random.chance(0.2) ? `sep=${separator}\n` : ""
      let line = text === "" ? 1 : 2
      const expected = table.map((cells) => {
        const gap = random.chance(0.2)
          ? `${random.pick(["", "  ", separator.repeat(3), '# it\'s 5", or "so'])}\n`
          : ""
        const row = `${gap}${cells.map(written).join(separator + padding)}\n`
        const start = line + (gap === "" ? 0 : 1)
        text += row
        line += row.split("\n").length - 1
        return { line: start, cells }
      })
      const saved = (random.chance(0.5) ? text : text.slice(0, -1)).replaceAll("\n", end)
      const rows = readInParts(random, saved).filter(({ isComment }) => !isComment)
      expect(rows.map(({ cells, line }) => ({ line, cells })), `seed ${seed}`).toEqual(expected)
    }
  })

  it("that Rookery wrote is read back exactly, with texts that look like formulas", () => {
    for (const seed of seeds(200)) {
      const random = Seeded.make(seed)
      const table = tableFrom(random, random.int(8), () => cellFrom(random))
      expect(cellsOf(table.map(lineOf).join("")), `seed ${seed}`).toEqual(table)
    }
  })

  it("gives rows or names a line, whatever the text is", () => {
    for (const seed of seeds(300)) {
      const random = Seeded.make(seed)
      const text = Array.from({ length: 15 }, () => cellFrom(random)).join("")
      const outcome = (read: () => ReadonlyArray<Row>) => {
        try {
          return read()
        } catch (error) {
          if (error instanceof TableError) return error.line
          throw error
        }
      }
      expect(outcome(() => readInParts(random, text)), `seed ${seed}`).toEqual(
        outcome(() => Table.read(text, shape).rows)
      )
    }
  })

  it("may have runs of spaces between its cells, and a code fence around it", () => {
    expect(cellsOf('```text\nfirst second\n  1 \t 2 \n"a b"  "c"\n```\n')).toEqual([
      ["first", "second"],
      ["1", "2"],
      ["a b", "c"]
    ])
  })

  it("keeps a row with wrong quotes apart from its neighbours", () => {
    expect(cellsOf('first,second\n"a",b\n"c"d,e\n5" disk,"f"\n')).toEqual([
      ["first", "second"],
      ["a", "b"],
      [],
      ['5" disk', "f"]
    ])
  })

  it("names the line of a quote that swallows other rows, and of a line without an end", () => {
    expect(() => cellsOf('first,second\n1,2\n3,"4\n5,6\n')).toThrow(/^line 3: a quote/)
    expect(() => cellsOf('first,second\n1,"2\n3,"4\n5,6\n')).toThrow(/^line 2: a quote/)
    expect(() => Table.makeReader(shape)(`a\n${"b".repeat(ROW_LENGTH_MAX + 1)}`, false)).toThrow(
      "line 2: the line is too long"
    )
  })
})

describe("a cell", () => {
  it("has the number that any region's format wrote, and never proves the wrong decimal mark", () => {
    const regions = {
      "en-US": "point",
      "en-IN": "point",
      "de-CH": "point",
      "de-DE": "comma",
      "fr-FR": "comma"
    } as const
    for (const [region, mark] of Object.entries(regions)) {
      const random = Seeded.make(1)
      const format = new Intl.NumberFormat(region, { maximumFractionDigits: 4 })
      for (let n = 0; n < 300; n++) {
        const value = random.int(10 ** (1 + random.int(9))) / 10 ** random.int(5)
        const cell = format.format(value)
        expect(numberIn(cell, mark), `seed 1, ${cell}`).toBe(value)
        expect([mark, "ambiguous", undefined], `seed 1, ${cell}`).toContain(decimalMarkOf(cell))
      }
    }
  })

  it("is ambiguous only if it has two readings", () => {
    expect(["1,250", "1.250", "0,250", "1250.750", "1,250.75", "12", "3e-5"].map(decimalMarkOf))
      .toEqual(["ambiguous", "ambiguous", "comma", "point", "point", undefined, undefined])
    const others = ["", "0x10", "NaN", "Infinity", "12%", "1,25", "1.2.3", "ca. 5", "1 2", "5²"]
    expect(others.filter((cell) => numberIn(cell, "point") !== undefined)).toEqual([])
  })

  it("has an id only if all its digits are there", () => {
    expect(["007", "0", "'12", '="1234567890123456789"', "12.0"].map(idIn)).toEqual([
      "7",
      "0",
      "12",
      "1234567890123456789",
      "12"
    ])
    expect(["1.200000e+01", "1.001E+03", "1e+05", "1.2E+05", "1E+05"].map(idIn)).toEqual([
      "12",
      "1001",
      "100000",
      undefined,
      undefined
    ])
    const rounded = ["1.23E+17", "1,23457E+18", "1234567890123456800.0"]
    expect([...rounded, "1.000", "-1", "1.5", ""].filter((cell) => idIn(cell) !== undefined)).toEqual([])
    expect(rounded.filter(isRoundedId)).toEqual(rounded)
  })

  it("is true or false in the words of spreadsheets", () => {
    expect(["TRUE", "Wahr", "0", "FALSO", "maybe"].map(booleanIn)).toEqual([true, true, false, false, undefined])
  })
})
