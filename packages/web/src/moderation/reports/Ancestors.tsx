/**
 * The posts that a reported post answers. A report reveals only the posts that it names, so the moderator reads these
 * like everybody else, but no block or suspension hides the public ones.
 */
import { useQuery } from "@tanstack/react-query"
import { Fragment, type ReactNode } from "react"
import { useAdmin } from "../../api/Admin.ts"
import type { Post } from "../../api/Api.ts"
import { useApi } from "../../api/ApiContext.ts"
import { isMissing } from "../../api/Errors.ts"
import { postQuery, threadQuery } from "../../api/Queries.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { PostView } from "../../posts/PostView.tsx"
import { useWords } from "../../words/Words.ts"
import { ModeratedPost } from "../ModeratedPosts.tsx"

const Gap = (): ReactNode => <p className="thread-gap">{useWords().earlierMissing}</p>

/** Each takes a request. */
const withheldMax = 10

interface WithheldProps {
  readonly id: string
  /** The nearest earlier post that is shown already. */
  readonly above?: string | undefined
  readonly depth?: number
}

const Withheld = ({ above, depth = 1, id }: WithheldProps): ReactNode => {
  const call = useAdmin()
  const query = useQuery({
    queryKey: ["admin", "post", id],
    queryFn: async () => (await call("GET", `posts/${id}`)).data
  })
  return isMissing(query.error) ? <Gap /> : (
    <Loaded query={query}>
      {(post) => (
        <>
          {post.inReplyToId && post.inReplyToId !== above &&
            (depth < withheldMax ? <Withheld id={post.inReplyToId} above={above} depth={depth + 1} /> : <Gap />)}
          <ModeratedPost post={post} />
        </>
      )}
    </Loaded>
  )
}

export const Parent = ({ id }: { readonly id: string }): ReactNode => {
  const query = useQuery(postQuery(useApi(), id))
  return isMissing(query.error) ? <Withheld id={id} /> : (
    <Loaded query={query}>
      {(post) => (
        <>
          <Ancestors post={post} />
          <PostView post={post} />
        </>
      )}
    </Loaded>
  )
}

export const Ancestors = ({ post }: { readonly post: Post }): ReactNode => {
  const query = useQuery({ ...threadQuery(useApi(), post.id), enabled: Boolean(post.inReplyToId) })
  if (!post.inReplyToId) return null
  // The server refuses the thread of a private reply, but the post that it answers may be public.
  if (isMissing(query.error)) return <Parent id={post.inReplyToId} />
  return (
    <Loaded query={query}>
      {({ ancestors }) => [...ancestors, post].map((one, i) => (
        <Fragment key={one.id}>
          {one.inReplyToId && one.inReplyToId !== ancestors[i - 1]?.id && (
            <Withheld id={one.inReplyToId} above={ancestors[i - 1]?.id} />
          )}
          {one !== post && <PostView post={one} />}
        </Fragment>
      ))}
    </Loaded>
  )
}
