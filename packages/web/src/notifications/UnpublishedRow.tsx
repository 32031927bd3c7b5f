/** A notification about a scheduled or held post. Until the post is published, the list of such posts says more. */
import type { UnpublishedKind } from "@rookery/domain/notifications/Notification"
import * as TextLength from "@rookery/domain/text/TextLength"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useMe } from "../auth/Accounts.ts"
import { Icon } from "../parts/Icon.tsx"
import { Time } from "../parts/Time.tsx"
import { pathOfPost } from "../posts/Addresses.ts"
import { directionOf } from "../posts/Direction.ts"
import { useWords } from "../words/Words.ts"
import { scheduledQuery } from "../write/Queries.ts"
import { Excerpt, excerptMax, usePost } from "./Excerpt.tsx"
import type { Group } from "./Groups.ts"
import { notifiedOf } from "./Texts.ts"

interface UnpublishedRowProps {
  readonly kind: UnpublishedKind
  readonly group: Group
  readonly children: ReactNode
}

const Waiting = ({ id }: { readonly id: string }): ReactNode => {
  const reasons = notifiedOf(useWords()).failure
  const post = useQuery(scheduledQuery(useMe()!.token)).data?.find((one) => one.id === id)
  if (post === undefined) return null
  const text = TextLength.cut(post.params.spoiler_text || post.params.text, excerptMax)
  return (
    <>
      {post.failure && <p>{reasons[post.failure.code]}</p>}
      {text !== "" && <a className="notification-post" href="/drafts" dir={directionOf(text)}>{text}</a>}
    </>
  )
}

export const UnpublishedRow = ({ children, group, kind }: UnpublishedRowProps): ReactNode => {
  const texts = notifiedOf(useWords())
  const post = usePost(group)
  return (
    <article className="notification">
      {children}
      <Icon name="bell" />
      <div className="notification-body">
        <p>
          <a href={post === undefined ? "/drafts" : pathOfPost(post)}>
            {kind === "scheduled_status.failure" ? texts.notPublished : texts.review[kind]}
          </a>{" "}
          <span className="post-time">
            <Time at={group.at} isBrief />
          </span>
        </p>
        {post !== undefined && <Excerpt post={post} />}
        {group.scheduledStatus && <Waiting id={group.scheduledStatus.id} />}
      </div>
    </article>
  )
}
