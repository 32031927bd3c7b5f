/** The posts that keyword rules hold until a moderator decides. */
import "../../styles/sanctions.css"
import { useInfiniteQuery } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import { EmptyQueue } from "../../admin/EmptyQueue.tsx"
import { polled } from "../../admin/Waiting.ts"
import { listQuery, useAdmin } from "../../api/Admin.ts"
import type { Entity } from "../../api/Api.ts"
import { Pictures } from "../../media/Pictures.tsx"
import { Avatar } from "../../parts/Avatar.tsx"
import { PagedList } from "../../parts/LongList.tsx"
import { Time } from "../../parts/Time.tsx"
import { nameOf } from "../../posts/Addresses.ts"
import { directionOf } from "../../posts/Direction.ts"
import { useTexts } from "../../words/Areas.ts"
import { reports } from "../../words/en/reports.ts"
import * as Times from "../../words/Times.ts"
import { useLocale } from "../../words/Words.ts"
import { ActionButton } from "../Actions.tsx"
import { Parent } from "../reports/Ancestors.tsx"

type HeldPost = Entity<"HeldPost">

const Referenced = ({ id, title }: { readonly id: string | null; readonly title: string }): ReactNode => {
  const [isOpen, setOpen] = useState(false)
  return id !== null && (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && <Parent id={id} />}
    </details>
  )
}

/** Shows every text at once, since a keyword may be in any of them. */
const Content = ({ post }: { readonly post: HeldPost }): ReactNode => {
  const { mediaAttachments, pollOptions, spoilerText, text } = post
  return (
    <div className="sanction-post">
      {spoilerText !== "" && <p className="name" dir="auto">{spoilerText}</p>}
      {text !== "" && <p className="post-text" dir={directionOf(text)}>{text}</p>}
      {pollOptions.length > 0 && <ul>{pollOptions.map((option) => <li key={option} dir="auto">{option}</li>)}</ul>}
      <Pictures post={{ filtered: [], mediaAttachments, sensitive: false, spoilerText: "" }} />
      {mediaAttachments.map(({ description, id }) =>
        description && <p key={id} className="quiet" dir="auto">{description}</p>
      )}
    </div>
  )
}

const Card = ({ post }: { readonly post: HeldPost }): ReactNode => {
  const { code, words } = useLocale()
  const texts = useTexts("reports", reports).held
  const { account, createdAt, groupUsername, id, scheduledAt } = post
  const dueAt = Date.parse(scheduledAt)
  return (
    <article className="sanction">
      <a className="table-person" href={`/admin/people/${account.id}`}>
        <Avatar account={account} size={36} />
        <bdi className="name">{nameOf(account)}</bdi>
        <span className="handle">@{account.acct}</span>
      </a>
      <p className="quiet">
        <Time at={createdAt} /> · {words.visibility[post.visibility]}
        {groupUsername !== null && (
          <>
            {" "}
            · <a href={`/groups/@${groupUsername}`} dir="ltr">@{groupUsername}</a>
          </>
        )}
        {dueAt > Date.parse(createdAt) && ` · ${words.write.scheduledFor(Times.full(dueAt, code))}`}
      </p>
      <p>
        {texts.keywords} <bdi>{post.keywords}</bdi>
      </p>
      <Referenced id={post.inReplyToId} title={texts.parent} />
      <Content post={post} />
      <Referenced id={post.quotedStatusId} title={texts.quoted} />
      <p className="form-actions">
        <ActionButton action={{ title: texts.approve, hint: texts.approveHint, path: `held_posts/${id}/approve` }} />
        <ActionButton
          action={{ title: texts.reject, hint: texts.rejectHint, path: `held_posts/${id}/reject`, isDangerous: true }}
        />
      </p>
    </article>
  )
}

export default function HeldPostsSection(): ReactNode {
  const texts = useTexts("reports", reports).held
  const query = useInfiniteQuery({ ...listQuery(useAdmin(), "held_posts", {}), ...polled })
  return (
    <PagedList query={query} empty={<EmptyQueue title={texts.empty} />}>
      {(post) => <Card key={post.id} post={post} />}
    </PagedList>
  )
}
