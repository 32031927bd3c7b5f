/** Says how to write a day, in place of the results of a search that the server would refuse. */
import * as UnreadDays from "@rookery/domain/search/UnreadDays"
import type { ReactNode } from "react"
import { Empty } from "../parts/States.tsx"
import { isolated } from "../words/Grammar.ts"
import { useWords } from "../words/Words.ts"

export const IfReadable = (
  { children, query }: { readonly query: string; readonly children: ReactNode }
): ReactNode => {
  const { searchTips } = useWords()
  const day = UnreadDays.firstIn(query)
  return day === undefined ? children : (
    <Empty title={searchTips.unreadDay(isolated(day))}>
      <p>
        {searchTips.dayForm} <code dir="ltr">2026-01-31</code>
      </p>
    </Empty>
  )
}
