/** Attachments that are files: documents, text and archives. */
import { isolated } from "@rookery/domain/words/Languages"
import type { Picture } from "../api/Api.ts"
import { directionOf } from "../posts/Direction.ts"

export type AttachedFile = Pick<NonNullable<Picture["file"]>, "format" | "name" | "size">

export const isFile = (attachment: Picture): boolean => attachment.file !== undefined

/** Such as "PDF · 1.2 MB". */
export const factsOf = ({ format, size }: AttachedFile, locale: string): string => {
  const [unit, amount] = size < 999_950 ? ["kilobyte", Math.ceil(size / 100) / 10] : ["megabyte", size / 1e6]
  const shown = amount.toLocaleString(locale, { style: "unit", unit, maximumFractionDigits: 1 })
  // The number would otherwise take the direction of the Latin letters before it.
  return `${format.toUpperCase()} · ${directionOf(shown) === "rtl" ? isolated(shown) : shown}`
}
