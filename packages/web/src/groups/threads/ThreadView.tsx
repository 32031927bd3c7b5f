/** A thread on a group's page: its first post, the number of its replies, and the latest of them. */
import { skipToken, useQuery } from "@tanstack/react-query"
import { type ReactNode, useMemo } from "react"
import type { Post } from "../../api/Api.ts"
import type { TimelineName } from "../../api/Queries.ts"
import { pathOfPost } from "../../posts/Addresses.ts"
import { PostView } from "../../posts/PostView.tsx"
import { useWords } from "../../words/Words.ts"
import { useGroupTexts } from "../Texts.ts"
import { noReplies, noThreads, type Threads, threadsKey } from "./Threads.ts"

export const useThreads = (name: TimelineName): Threads =>
  useQuery<Threads>({ queryKey: threadsKey(name), queryFn: skipToken, structuralSharing: false }).data ?? noThreads

export const ThreadView = ({ post, threads }: { readonly post: Post; readonly threads: Threads }): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const { ids, isCut } = threads.summaries[post.id] ?? noReplies
  const latest = threads.items.filter(({ id }) => ids.includes(id))
  // The post's own counter has hidden replies, and lacks the replies to replies.
  const first = useMemo(() => ({ ...post, repliesCount: ids.length }), [post, ids.length])
  return (
    <>
      <PostView post={first} isJoined={latest.length > 0} />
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
              isJoined={i < latest.length - 1}
            />
          ))}
        </div>
      )}
    </>
  )
}
