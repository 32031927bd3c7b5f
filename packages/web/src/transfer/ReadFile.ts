/**
 * Finds out what a file contains. This loads only when somebody chooses a file, since it brings the parser for tables.
 */
import { NotText, unicodeText } from "@rookery/domain/tables/Encoding"
import { TableError } from "@rookery/domain/tables/Records"
import { type Plan, Unusable } from "./Plan.ts"
import { otherJsonOf, planOfJson } from "./PlanOfJson.ts"
import { planOfTable } from "./PlanOfTable.ts"

/** More than 100,000 addresses. */
const bytesMax = 10_000_000

const isDomain = ({ text }: Plan["unread"][number]): boolean => /^"?[\w.-]{1,200}\.[a-z]{2,30}(?:["\s,;]|$)/i.test(text)

export interface Read {
  readonly plan: Plan
  /** Whether the file is not Unicode, so that its titles may look wrong. */
  readonly isLegacy: boolean
}

/**
 * `hosts` are the names of this server. `legacyEncoding` applies if the file is not Unicode. Rejects with {@link
 * Unusable}.
 */
export const readFile = async (file: File, hosts: ReadonlyArray<string>, legacyEncoding: string): Promise<Read> => {
  try {
    // The start alone shows an archive for what it is, however large.
    unicodeText(new Uint8Array(await file.slice(0, 1_024).arrayBuffer()))
    if (file.size > bytesMax) {
      const other = otherJsonOf(await file.slice(0, 65_536).text())
      throw other.content === "posts" ? other : new Unusable("tooLarge")
    }
    const bytes = new Uint8Array(await file.arrayBuffer())
    const unicode = unicodeText(bytes)
    const text = unicode ?? new TextDecoder(legacyEncoding).decode(bytes)
    const json = planOfJson(text, hosts, file.name)
    if (json === undefined && (/\.json$/i.test(file.name) || /^[[{]\s{0,20}(?:\{\s{0,20})?"/.test(text))) {
      throw new Unusable("json")
    }
    const plan = json ?? planOfTable(text, file.name, hosts)
    if (plan.entries.length + plan.elsewhere + plan.unread.length === 0) throw new Unusable("nothing")
    // Of Mastodon's `blocked_domains.csv`, no line can be read.
    if (json === undefined && plan.entries.length + plan.elsewhere === 0 && plan.unread.some(isDomain)) {
      throw new Unusable("domains")
    }
    return { plan, isLegacy: unicode === undefined }
  } catch (error) {
    if (error instanceof NotText) {
      throw new Unusable(["spreadsheet", "compressed"].includes(error.format) ? "spreadsheet" : "notText")
    }
    if (error instanceof TableError) throw new Unusable(error.problem === "quote" ? "quote" : "notText", error.line)
    throw error
  }
}
