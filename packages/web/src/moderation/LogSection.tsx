/** The log of what the staff did. */
import { useInfiniteQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { EmptyQueue } from "../admin/EmptyQueue.tsx"
import { Paged } from "../admin/Table.tsx"
import { logQuery, useAdmin } from "../api/Admin.ts"
import { useWords } from "../words/Words.ts"
import { LogTable } from "./LogTable.tsx"
import { moderationOf } from "./Texts.ts"

export default function LogSection(): ReactNode {
  const texts = moderationOf(useWords())
  const query = useInfiniteQuery({ ...logQuery(useAdmin()), staleTime: 0 })
  return (
    <Paged query={query} empty={<EmptyQueue title={texts.noLog} />}>
      {(entries) => <LogTable entries={entries} />}
    </Paged>
  )
}
