/** The staff's entry in the main menu, with the number of open reports. Phones show it only while there are some. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useAdmin } from "../api/Admin.ts"
import { Icon } from "../parts/Icon.tsx"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { openCountQuery } from "./Queries.ts"

/** A new report arrives as a notification. This finds the work of other moderators. */
const refetchInterval = 60_000

export default function ModerationItem({ current }: { readonly current: "page" | "true" | undefined }): ReactNode {
  const { code, words } = useLocale()
  const { data } = useQuery({ ...openCountQuery(useAdmin()), refetchInterval, refetchOnWindowFocus: true })
  const count = data?.count ?? 0
  return (
    <a className={count > 0 ? "menu-item" : "menu-item menu-item-wide"} href="/moderation" aria-current={current}>
      <Icon name="shield" />
      <span>{words.moderation.title}</span>
      {count > 0 && (
        <span className="badge" aria-label={words.moderation.openReports(count)}>
          {Times.compactNumber(count, code)}
        </span>
      )}
    </a>
  )
}
