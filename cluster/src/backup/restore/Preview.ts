/** Reads only the start of a backup, and so does not find damage. */
import type { Layout } from "@rookery/store/backup/Layout"
import { Effect, Stream } from "effect"
import * as BackupFile from "../BackupFile.ts"
import type { Source } from "../Source.ts"

export const isOfAccounts = (entry: BackupFile.Entry): boolean => entry.kind === "rows" && entry.table === "accounts"

const isAfterAccounts = ({ tables }: Layout, entry: BackupFile.Entry): boolean => {
  const positionOf = (table: string) => tables.findIndex(({ name }) => name === table)
  return entry.kind !== "header" && (entry.kind !== "rows" || positionOf(entry.table) > positionOf("accounts"))
}

/** Returns the header, and whether the backup has accounts. Tables are in the header's order, with `accounts` early. */
export const of = Effect.fnUntraced(function*(from: string | Source) {
  let header: BackupFile.Header | undefined
  let hasAccounts = false
  yield* Stream.runForEachWhile(BackupFile.read(from, () => {}), (entry) =>
    Effect.sync(() => {
      if (entry.kind === "header") header = entry.header
      hasAccounts = isOfAccounts(entry)
      return !hasAccounts && !isAfterAccounts(header!.layout, entry)
    }))
  return { header: header!, hasAccounts }
})
