/** An empty list of the administration area. It leads to the overview, which says whether anything else waits. */
import type { ReactNode } from "react"
import { Empty } from "../parts/States.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"

export const EmptyQueue = ({ hint, title }: { readonly title: string; readonly hint?: string }): ReactNode => {
  const { toOverview } = useTexts("admin", admin)
  return (
    <Empty title={title}>
      {hint !== undefined && <p>{hint}</p>}
      <a className="button" href="/admin">{toOverview}</a>
    </Empty>
  )
}
