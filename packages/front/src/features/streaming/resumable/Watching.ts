/**
 * The parameter `watch` of `/api/x/stream`: further streams on the same connection. Their events have no cursor. Groups
 * and feeds have streams of their own too, while accounts and threads can only be watched.
 */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import { type ApiError, badRequest, forbidden } from "../../../http/Errors.ts"
import { visiting } from "../../../read/Relationships.ts"
import * as Rules from "../../../read/Rules.ts"
import * as FeedInput from "../../feeds/FeedInput.ts"
import { liveMillis } from "../../groups/GroupStreams.ts"
import type { ListStreams } from "../../lists/ListStreams.ts"
import * as PostSender from "../PostSender.ts"
import * as StreamNames from "../StreamNames.ts"
import type * as Subscriptions from "../Subscriptions.ts"

export const forms = "`account:ID`, `group:ID`, `thread:ID`, `feed:NAME` or `user:notification`"

/** A client can have 32 streams (`Subscriptions.ts`), and `anyThread` takes one of them. */
export const watchMax = 30

/** A stream without events, for all who watch a thread. Only while it has a client does the front look up the threads of replies. */
const anyThread = "threads"

const parse = (text: string): string | undefined => {
  if (text === "user:notification") return text
  const kind = text.slice(0, Math.max(0, text.indexOf(":")))
  const name = text.slice(kind.length + 1)
  if (kind === "feed") return Feeds.isName(name) ? text : undefined
  const id = ["account", "group", "thread"].includes(kind) ? Snowflake.parse(name) : undefined
  return id === undefined ? undefined : `${kind}:${id}`
}

/** Returns the keys of the streams that `watch` names. It checks no access, since each event has its own check. */
export const keysOf = (watch: unknown, app: bigint | undefined): Effect.Effect<ReadonlyArray<string>, ApiError> => {
  const names: ReadonlyArray<unknown> = [watch ?? []].flat()
  if (names.length > watchMax) return Effect.fail(badRequest(`watch can have at most ${watchMax} values`))
  const keys = Effect.forEach(names, (name) => {
    const parsed = typeof name === "string" ? parse(name) : undefined
    if (parsed === undefined) return Effect.fail(badRequest(`Each value of watch must be ${forms}`))
    const key = StreamNames.forApp(parsed, app)
    return key === undefined ? Effect.fail(forbidden(FeedInput.onlyForApps)) : Effect.succeed(key)
  })
  return Effect.map(keys, (all) => all.some((key) => key.startsWith("thread:")) ? [...all, anyThread] : all)
}

interface Needs extends Pick<Deps, "reader">, Rules.Relations, PostSender.Needs {
  readonly subscriptions: Subscriptions.Subscriptions
  readonly run: (effect: Effect.Effect<void>) => void
}

/** Number of sent posts that are remembered, since an author may announce a post twice. */
const recentMax = 4_096

const isNotEmpty = (shown: ReadonlyArray<unknown>): boolean => shown.length > 0

/** Adds the streams of accounts and threads. They send no deletions, since nothing says who could read a deleted post. */
export const addTo = (lists: ListStreams, deps: Needs): ListStreams => {
  const recent = new Set<string>()

  const sendTo = (key: string, rule: PostSender.Destination["rule"], kind: PostSender.Kind, post: bigint) =>
    deps.retries.send(
      [...deps.subscriptions.get(key) ?? []],
      PostSender.attempt(deps, kind, post, { streams: () => [key], recipients: Effect.succeed, rule })
    )

  const onProfile: PostSender.Destination["rule"] = (viewer, item) =>
    Effect.map(Rules.visible(deps, visiting(viewer, item.author.row.id), [item], "profile"), isNotEmpty)

  const inThread: PostSender.Destination["rule"] = (viewer, item) =>
    Effect.map(Rules.visible(deps, visiting(viewer, item.group?.row.id), [item], "offered", "thread"), isNotEmpty)

  const sendToThread = Effect.fnUntraced(function*(kind: PostSender.Kind, post: bigint, threadPost: bigint) {
    const key = `thread:${yield* deps.reader.threads.firstPostOfId(PostId.make(threadPost))}`
    if (deps.subscriptions.has(key)) yield* sendTo(key, inThread, kind, post)
  }, Effect.catch((error) => Effect.logWarning("could not find the thread of a post for its watchers", error)))

  const announce = (kind: PostSender.Kind, author: bigint, post: bigint, threadPost: bigint | undefined): void => {
    if (deps.subscriptions.size === 0) return
    const key = `account:${author}`
    if (deps.subscriptions.has(key) && (kind === "edit" || !RecentKeys.isRepeat(recent, `${key} ${post}`, recentMax))) {
      deps.run(sendTo(key, onProfile, kind, post))
    }
    if (threadPost !== undefined && deps.subscriptions.has(anyThread)) deps.run(sendToThread(kind, post, threadPost))
  }

  return {
    ...lists,
    posted: (author, post, threadPost) => {
      lists.posted(author, post)
      if (Snowflake.millisOf(post) >= Date.now() - liveMillis) announce("update", author, post, threadPost)
    },
    changed: (kind, author, post) => {
      lists.changed(kind, author, post)
      if (kind === "edit") announce(kind, author, post, post)
    }
  }
}
