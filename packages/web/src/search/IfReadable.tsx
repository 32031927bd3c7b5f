/** Says how to write a day, in place of the results of a search that the server would refuse. */
import * as UnreadDays from "@rookery/domain/search/UnreadDays"
import type { ReactNode } from "react"
import { Empty } from "../parts/States.tsx"
import { useTexts } from "../words/Areas.ts"
import { searchTips } from "../words/en/community/searchTips.ts"
import { isolated } from "../words/Grammar.ts"

export const IfReadable = (
  { children, query }: { readonly query: string; readonly children: ReactNode }
): ReactNode => {
  const texts = useTexts("searchTips", searchTips)
  const day = UnreadDays.firstIn(query)
  return day === undefined ? children : (
    <Empty title={texts.unreadDay(isolated(day))}>
      <p>
        {texts.dayForm} <code dir="ltr">2026-01-31</code>
      </p>
    </Empty>
  )
}
