/** Home, a feed, a group or a profile: posts by their ids, newest first. */
import type { Status } from "../Api.ts"
import * as Posts from "./Posts.ts"
import * as SortedList from "./SortedList.ts"
import type { Source } from "./Source.ts"

export interface Timeline<Head> extends Omit<SortedList.Pages<Status>, "itemsOf"> {
  /** The route of the group or account, and its name in the snapshot. */
  readonly head?: { readonly name: keyof Head; readonly route: string }
  /** Takes Rookery's id of the group or account. */
  readonly streamOf: (id: string) => string
  /** Whether the stream has exactly the timeline's posts, as its pages show them. */
  readonly takesEvents: boolean
}

interface Data {
  readonly list: SortedList.SortedList<Status>
  readonly head?: { readonly id: string } | undefined
}

/**
 * For this long, an event overrules the pages: a new post may still be on its way into the timeline, and
 * another server process may still show a deleted one.
 */
const recentMillis = 30_000
const recentMax = 1_000

export const make = <Head>(
  timeline: Timeline<Head>
): Source<Data, Head & { readonly posts: ReadonlyArray<Status> }> => {
  const { head, path } = timeline
  /** The latest event of each post, oldest first. */
  const recent = new Map<string, { readonly name: string; readonly at: number }>()

  const remember = (id: string, name: string): void => {
    recent.delete(id)
    recent.set(id, { name, at: Date.now() })
    if (recent.size > recentMax) recent.delete(recent.keys().next().value!)
  }

  const recentEventOf = (id: string): string | undefined => {
    const event = recent.get(id)
    return event !== undefined && Date.now() - event.at < recentMillis ? event.name : undefined
  }

  const isAlive = ({ id, reblog }: Status): boolean =>
    recentEventOf(id) !== "delete" && recentEventOf(reblog?.id ?? id) !== "delete"

  const pages = { ...timeline, itemsOf: (page: Array<Status>) => page.filter(isAlive) }

  return {
    empty: { list: SortedList.empty },
    read: async (old, reading) => {
      // After an unfollow, even a post that has just arrived must go.
      if (reading.isAfterWrite) recent.forEach(({ name }, id) => name === "update" && recent.delete(id))
      const [list, about] = await Promise.all([
        SortedList.read(pages, old.list, reading, (missing) => {
          const staying = missing.filter(({ id }) => reading.isPartial || recentEventOf(id) === "update")
          reading.isUnsettled = staying.length > 0
          return staying
        }),
        head && reading.get(head.route, { path })
      ])
      return { list, head: about?.data as Data["head"] }
    },
    readMore: async (old, reading) => ({ ...old, list: await SortedList.readMore(pages, old.list, reading) }),
    viewOf: ({ head: about, list }, postsMax) => ({
      ...head && { [head.name]: about } as Head,
      posts: list.items,
      hasMore: SortedList.hasMore(list, postsMax)
    } as never),
    streamOf: (data) => timeline.streamOf(data.head?.id ?? ""),
    changeOf: ({ data: payload, name }, { list }, postsMax) => {
      if (name === "delete") {
        remember(payload, name)
        return (data) => ({ ...data, list: SortedList.filter(data.list, isAlive) })
      }
      if (!timeline.takesEvents || (name !== "update" && name !== "status.update")) return undefined
      const post = JSON.parse(payload) as Status
      if (name === "update") {
        if (isAlive(post)) remember(post.id, name)
        return (data) => ({ ...data, list: SortedList.add(data.list, [post].filter(isAlive), postsMax) })
      }
      // An edit can put a post into a feed, even one that an earlier edit has taken out.
      if (recentEventOf(post.id) === "delete") recent.delete(post.id)
      const mayBeNew = BigInt(post.id) >= list.floor && !Posts.showsAny(list, [post.id])
      return mayBeNew ? undefined : (data) => Posts.change(data, post.id, Posts.unlessOlder(post))
    }
  }
}
