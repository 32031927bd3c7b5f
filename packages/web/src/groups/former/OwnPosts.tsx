/** The posts that a former member has left in a group that they can no longer read. */
import { useInfiniteQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { listQuery, useAdmin } from "../../api/Admin.ts"
import type { Post } from "../../api/Api.ts"
import { useApi } from "../../api/ApiContext.ts"
import { ask } from "../../parts/Ask.tsx"
import { Avatar } from "../../parts/Avatar.tsx"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { PagedList } from "../../parts/LongList.tsx"
import { say } from "../../parts/Messages.tsx"
import { Byline, Content } from "../../posts/PostView.tsx"
import { useWords } from "../../words/Words.ts"
import { remove } from "../../write/Send.ts"
import type { Group } from "../Group.ts"
import { useGroupTexts } from "../Texts.ts"
import { groupsRoute } from "../useChange.ts"

const OwnPost = ({ post }: { readonly post: Post }): ReactNode => {
  const words = useWords()
  const api = useApi()
  const queries = useQueryClient()
  const { delete: label, deleted, deleteQuestion, keep } = words.write
  const run = (): void =>
    void remove(api, queries, post, { deleteMedia: true })
      .then(() => say(deleted), (error: unknown) => say(explainFailure(error, words)))
  return (
    <article className="post group-reviewed">
      <Avatar account={post.account} />
      <div className="post-body">
        <Byline post={post} />
        {/* Only members can load the group's files. */}
        <Content post={{ ...post, mediaAttachments: [] }} isMain={false} />
        {post.mediaAttachments.map(({ description, file, id }) => (
          <p key={id} className="quiet" dir="auto">{file?.name ?? (description || words.picture)}</p>
        ))}
        <button
          type="button"
          className="button-quiet button-danger"
          onClick={() => ask({ text: deleteQuestion, yes: label, no: keep }, run)}
        >
          {label}
        </button>
      </div>
    </article>
  )
}

export default function OwnPosts({ group }: { readonly group: Group }): ReactNode {
  const texts = useGroupTexts()
  const query = useInfiniteQuery({
    ...listQuery(useAdmin(), `${groupsRoute}/${group.id}/own_statuses`, {}),
    staleTime: 0
  })
  if (query.isPending || query.data?.pages[0]?.items.length === 0) return null
  return (
    <section className="group-own">
      <h2 className="section-title">{texts.ownPosts}</h2>
      <p className="group-hint">{texts.ownPostsHint}</p>
      <PagedList query={query} empty={null}>{(post) => <OwnPost key={post.id} post={post} />}</PagedList>
    </section>
  )
}
