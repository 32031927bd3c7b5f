/**
 * Finds out what a file contains. This loads only when somebody chooses a file, since it brings the parser for tables.
 */
import { TableError } from "@rookery/domain/tables/Records"
import { makeDecoder, NotText } from "@rookery/domain/text/Encoding"
import { type Plan, Unusable } from "./Plan.ts"
import { otherJsonOf, planOfJson } from "./PlanOfJson.ts"
import { planOfTable } from "./PlanOfTable.ts"

/** More than 100,000 addresses. */
const bytesMax = 10_000_000

const isDomain = ({ text }: Plan["unread"][number]): boolean => /^"?[\w.-]{1,200}\.[a-z]{2,30}(?:["\s,;]|$)/i.test(text)

export interface Read {
  readonly plan: Plan
  /** Some of its lines, by which people can check the encoding. */
  readonly excerpt: string
}

const excerptLines = 5
const excerptLineLengthMax = 200

/** A wrong encoding shows only in lines with other characters than ASCII, so these are preferred. */
const excerptOf = (text: string): string => {
  const lines = text.split(/[\r\n]+/)
  const telling = lines.filter((line) => /\P{ASCII}/u.test(line))
  return (telling.length > 0 ? telling : lines).slice(0, excerptLines)
    .map((line) => line.slice(0, excerptLineLengthMax)).join("\n").trim()
}

/** `hosts` are the names of this server. Rejects with {@link Unusable}. */
export const readFile = async (file: File, hosts: ReadonlyArray<string>, encoding: string): Promise<Read> => {
  try {
    const isWhole = file.size <= bytesMax
    // The start of a larger file still shows whether it is an archive, or has posts.
    const text = makeDecoder(encoding)(new Uint8Array(await file.slice(0, bytesMax).arrayBuffer()), isWhole)
    if (!isWhole) {
      const other = otherJsonOf(text.slice(0, 65_536))
      throw other.content === "posts" ? other : new Unusable("tooLarge")
    }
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
    return { plan, excerpt: excerptOf(text) }
  } catch (error) {
    if (error instanceof NotText) throw new Unusable(error.isMarked ? "damaged" : "encoding")
    if (error instanceof TableError) throw new Unusable(error.problem === "quote" ? "quote" : "notText", error.line)
    throw error
  }
}
