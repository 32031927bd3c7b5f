/** A thread on a group's page: its first post, the number of its replies, and the latest of them. */
import { skipToken, useQuery } from "@tanstack/react-query"
import { type ReactNode, useContext } from "react"
import type { Post } from "../../api/Api.ts"
import { useApi } from "../../api/ApiContext.ts"
import type { TimelineName } from "../../api/Queries.ts"
import { VisitContext } from "../../navigation/Visit.ts"
import { pathOfPost } from "../../posts/Addresses.ts"
import { PostView } from "../../posts/PostView.tsx"
import { useWords } from "../../words/Words.ts"
import type { Group } from "../Group.ts"
import { useIdsOnTop } from "../important/OnTop.ts"
import { useGroupTexts } from "../Texts.ts"
import { loadThread, noReplies, noThreads, type Threads, threadsKey } from "./Threads.ts"

export const useThreads = (name: TimelineName): Threads =>
  useQuery<Threads>({ queryKey: threadsKey(name), queryFn: skipToken, structuralSharing: false }).data ?? noThreads

/** A post above the group's threads, with the replies that it would have among them. */
export const CountedPost = ({ group, post }: { readonly group: Group; readonly post: Post }): ReactNode => {
  const api = useApi()
  const name = { kind: "group", id: group.id, asThreads: true, visit: useContext(VisitContext) } as const
  const threads = useThreads(name)
  const onTop = useIdsOnTop(group, true)
  const summary = threads.summaries[post.id]
  // The loaded pages may end above it.
  useQuery({
    queryKey: ["thread-summary", name, post.id],
    queryFn: ({ client }) => loadThread(api, client, name, post.id),
    enabled: threads !== noThreads && summary === undefined && !post.inReplyToId
  })
  return summary === undefined ? <PostView post={post} /> : <ThreadView post={post} threads={threads} except={onTop} />
}

interface ThreadViewProps {
  readonly post: Post
  readonly threads: Threads
  /** The ids of replies that the page shows elsewhere. */
  readonly except: ReadonlyArray<string>
}

export const ThreadView = ({ except, post, threads }: ThreadViewProps): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const { ids, isCut } = threads.summaries[post.id] ?? noReplies
  const latest = threads.items.filter(({ id }) => ids.includes(id) && !except.includes(id))
  return (
    <>
      <PostView post={post} threadCount={ids.length} isJoined={latest.length > 0} />
      {latest.length > 0 && (
        <div className="latest-replies">
          <a className="more-replies" href={pathOfPost(post)}>
            {(isCut ? texts.repliesAtLeast : words.replyCount)(ids.length)}
          </a>
          {latest.map((reply, i) => (
            <PostView
              key={reply.id}
              post={reply}
              isAnswer={reply.inReplyToId === post.id || reply.inReplyToId === latest[i - 1]?.id}
              above={i > 0 && reply.inReplyToId === post.id ? "gap" : undefined}
              isJoined={i < latest.length - 1}
            />
          ))}
        </div>
      )}
    </>
  )
}
