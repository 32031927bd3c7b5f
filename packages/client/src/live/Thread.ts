/** A post with the posts above and below it. The server decides their order, so each event reads the thread again. */
import type { Status } from "../Api.ts"
import type * as Routes from "../Routes.ts"
import * as Transport from "../Transport.ts"
import type { Reading, Source } from "./Source.ts"

export interface ThreadView {
  /** Undefined until the thread has loaded. */
  readonly post: Status | undefined
  /** The posts that `post` answers, the first post of the thread first. */
  readonly ancestors: ReadonlyArray<Status>
  /** The replies at any depth: the author's own first, then the others, each followed by its replies. */
  readonly replies: ReadonlyArray<Status>
}

type Data = ThreadView & { readonly isComplete: boolean }

type Context = Routes.Result<"get", "/api/v1/statuses/{id}/context">

/** Only a page of 2 MB, or one whose replies are hidden, has fewer replies than were asked for. */
const requestsMax = 10

export const make = (id: string, query: object | undefined): Source<Data, ThreadView> => {
  const readReplies = async (count: number, { get }: Reading) => {
    const [ancestors, replies]: [Array<Status>, Array<Status>] = [[], []]
    let next: object | string | undefined = { ...query, page_size: count }
    for (let requests = 0; next !== undefined && replies.length < count && requests < requestsMax; requests++) {
      const received = await get("/api/v1/statuses/{id}/context", { path: { id }, query: next })
      ancestors.push(...(received.data as Context).ancestors)
      replies.push(...(received.data as Context).descendants)
      next = Transport.nextQueryOf(received)
    }
    return { ancestors, replies: replies.slice(0, count), isComplete: next === undefined && replies.length <= count }
  }

  const read = async (old: Data, reading: Reading, grows: boolean): Promise<Data> => {
    const { get, itemsMax, pageSize } = reading
    const count = Math.min(Math.max(pageSize, old.replies.length + (grows ? pageSize : 0)), itemsMax)
    const [{ data }, thread] = await Promise.all([
      get("/api/v1/statuses/{id}", { path: { id }, query: { count_views: old.post === undefined } }),
      readReplies(count, reading)
    ])
    if (reading.isPartial) {
      const present = new Set(thread.replies.map((reply) => reply.id))
      old.replies.forEach((reply, at) => present.has(reply.id) || thread.replies.splice(at, 0, reply))
    }
    return { ...thread, post: data as Status }
  }

  return {
    empty: { post: undefined, ancestors: [], replies: [], isComplete: true },
    // A reader who has reached the end also gets the replies that come after it.
    read: (old, reading) => read(old, reading, old.isComplete),
    readMore: (old, reading) => read(old, reading, true),
    viewOf: ({ isComplete, ...view }, repliesMax) => ({
      ...view,
      hasMore: !isComplete && view.replies.length < repliesMax
    }),
    streamOf: ({ ancestors, post }) => {
      const top = ancestors[0] ?? post?.reblog ?? post
      // If the top post is a reply, the first post is deleted or hidden.
      return top && `thread:${top.in_reply_to_id ?? top.id}`
    }
  }
}
