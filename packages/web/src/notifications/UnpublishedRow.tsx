/** A notification about a scheduled or held post. The list of scheduled posts says more. */
import type { UnpublishedKind } from "@rookery/domain/notifications/Notification"
import type { ReactNode } from "react"
import { useMe } from "../auth/Accounts.ts"
import { Icon } from "../parts/Icon.tsx"
import { Time } from "../parts/Time.tsx"
import { useWords } from "../words/Words.ts"
import { notifiedOf } from "./Texts.ts"

interface UnpublishedRowProps {
  readonly kind: UnpublishedKind
  readonly at: string
  readonly children: ReactNode
}

export const UnpublishedRow = ({ at, children, kind }: UnpublishedRowProps): ReactNode => {
  const texts = notifiedOf(useWords())
  const me = useMe()
  return (
    <article className="notification">
      {children}
      <Icon name="bell" />
      <div className="notification-body">
        <p>
          <a href={kind === "review.approval" ? `/@${me?.acct}` : "/drafts"}>
            {kind === "scheduled_status.failure" ? texts.notPublished : texts.review[kind]}
          </a>{" "}
          <span className="post-time">
            <Time at={at} isBrief />
          </span>
        </p>
      </div>
    </article>
  )
}
