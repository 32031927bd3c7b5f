/** The two formats of an app's data. */
import * as TerminalText from "@rookery/domain/text/TerminalText"
import { type TableFile, textOf } from "../tables/TableFile.ts"
import * as CsvLines from "./CsvLines.ts"
import * as JsonLines from "./JsonLines.ts"
import type { Given } from "./Records.ts"

interface Format {
  readonly batchesOf: (file: TableFile, size: number) => AsyncIterable<ReadonlyArray<Given>>
  /** What a file begins with. */
  readonly head: string
  /** Returns a line with its end. */
  readonly textOf: (line: Readonly<Record<string, unknown>>) => string
}

export const names = ["jsonl", "csv"] as const
export type Name = (typeof names)[number]

export const formats: Record<Name, Format> = {
  jsonl: {
    batchesOf: JsonLines.batchesOf,
    head: "",
    textOf: (line) => `${TerminalText.escaped(JSON.stringify(line))}\n`
  },
  csv: CsvLines
}

export const byName = (path: string): Name => /\.csv(?:\.gz)?$/i.test(path) ? "csv" : "jsonl"

/** Tells the format by what comes first in the file: an object or a header. Only without either does its name count. */
export const byContent = async (file: TableFile): Promise<Name> => {
  for await (const text of textOf(file)) {
    for (const line of text.split(/[\r\n]/)) {
      if (/^[{[]/.test(line.trimStart())) return "jsonl"
      if (CsvLines.isHeader(line.split(/[,;\t|]/))) return "csv"
    }
    break
  }
  return /\.(?:csv|tsv|txt)(?:\.gz)?$/i.test(file.path) ? "csv" : "jsonl"
}
