/**
 * Keeps the copies of an account or a post alike. Pages stay in memory, and Home for as long as the tab is open. So
 * what one page learns must reach the others.
 */
import { onlineManager, type QueryClient } from "@tanstack/react-query"
import { quotedIn } from "../quotes/Quoted.ts"
import { withFresh } from "../reactions/Likes.ts"
import type { Account, Entity, Post } from "./Api.ts"
import { changePost } from "./Cache.ts"

type Looks = Pick<Account, "avatar" | "avatarStatic" | "displayName" | "emojis" | "id">

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype

/** Replaces name and picture in every copy of an account. What does not change keeps its identity. */
const withLooks = (value: unknown, looks: Looks): unknown => {
  if (Array.isArray(value)) {
    const items = value.map((item) => withLooks(item, looks))
    return items.every((item, i) => item === value[i]) ? value : items
  }
  if (!isRecord(value)) return value
  const { avatar, displayName, id }: Partial<Looks> = value
  if (id === looks.id && avatar !== undefined) {
    const isSame = displayName === looks.displayName && avatar === looks.avatar
    return isSame ? value : { ...value, ...looks }
  }
  let result = value
  for (const [name, field] of Object.entries(value)) {
    const changed = withLooks(field, looks)
    if (!Object.is(changed, field)) result = { ...result, [name]: changed }
  }
  return result
}

const showAccount = (queries: QueryClient, { avatar, avatarStatic, displayName, emojis, id }: Account): void => {
  for (const query of queries.getQueryCache().getAll()) {
    const data = withLooks(query.state.data, { avatar, avatarStatic, displayName, emojis, id })
    // Unlike `setQueryData`, this does not make the rest of the query count as fresh.
    if (data !== query.state.data) query.setState({ data })
  }
}

/** Only profiles know of pins. */
const showPost = (queries: QueryClient, { pinned: _pinned, ...post }: Post): void => {
  changePost(queries, post.id, (before) => withFresh(before, post))
  showAccount(queries, post.account)
}

/** Copies each account and post that is read on its own into all lists, until the returned function is called. */
export const shareFreshCopies = (queries: QueryClient): () => void =>
  queries.getQueryCache().subscribe((event) => {
    // Without a network, the answers are the service worker's old copies.
    if (event.type !== "updated" || event.action.type !== "success" || !onlineManager.isOnline()) return
    const { query } = event
    const [kind, part] = query.queryKey as ReadonlyArray<unknown>
    const isAccount = kind === "account" || kind === "own-account"
    const isPost = kind === "posts" && part === "one" && event.action.manual !== true
    if (!isAccount && !isPost) return
    // `Cache.ts` first repeats the changes that the answer has missed.
    setTimeout(() => {
      const data: unknown = query.state.data
      if (!isRecord(data)) return
      if (isAccount) showAccount(queries, data as unknown as Account)
      else showPost(queries, data as unknown as Post)
    })
  })

/** Makes a page read its post or person again, however young the copies are. They show until the answer is there. */
export const renewSubject = (queries: QueryClient, { id, name }: Readonly<Record<string, string>>): void => {
  if (name === undefined) return
  const keys = id === undefined
    ? [["account", name.toLowerCase()], ["relationship"], ["people"]]
    : [["posts", "one", id], ["posts", "thread", id]]
  for (const queryKey of keys) void queries.invalidateQueries({ queryKey, refetchType: "none" })
}

/** Copies the count and the text of the post that `post` quotes into all lists. */
export const showQuoted = (queries: QueryClient, post: Post): void => {
  const quoted = quotedIn(post)
  if (quoted === undefined) return
  // Its own quote is shallow here.
  const { pinned: _pinned, quote: _quote, ...fresh } = quoted
  changePost(queries, quoted.id, (before) => withFresh(before, fresh))
}

/** Copies the counts that a notification carries into all lists. */
export const showNotified = (queries: QueryClient, { status, type }: Entity<"Notification">): void => {
  if ((type === "favourite" || type === "reblog") && status) {
    const count = type === "favourite" ? "favouritesCount" : "reblogsCount"
    // Events can overtake each other, and this one means that the count has grown.
    changePost(queries, status.id, (post) => ({ ...post, [count]: Math.max(post[count], status[count]) }), true)
  } else if ((type === "quote" || type === "quoted_update") && status) {
    showQuoted(queries, status)
  }
}
