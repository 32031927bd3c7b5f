/** Gives the posts in the queue their cards. The job of a front that dies goes to another one when its claim ends. */
import type { Card, Preview } from "@rookery/domain/links/Card"
import * as Links from "@rookery/domain/links/Links"
import * as Parts from "@rookery/domain/posts/Parts"
import type { Post } from "@rookery/domain/posts/Post"
import * as QueueWorker from "@rookery/observe/QueueWorker"
import type { LinkJob, LinkStore } from "@rookery/store/links/LinkStore"
import * as PendingWork from "@rookery/store/PendingWork"
import type { PostStore } from "@rookery/store/posts/PostStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import { hostOf } from "../../http/Addresses.ts"
import * as PostChanges from "../posts/PostChanges.ts"
import type { PageFetcher } from "./PageFetcher.ts"

export interface Needs extends Pick<Deps, "accounts" | "calls" | "hydration" | "overload" | "settings"> {
  readonly fetchPage: PageFetcher
  readonly links: LinkStore["Service"]
  readonly posts: PostStore["Service"]
}

/** Each is by another author, so slow links delay only the posts of whoever chose them. */
const atOnce = 8
const attemptsMax = 4
/** Links of one post that are tried. */
const linksMax = 5
/** In milliseconds. A claim outlasts the time limits of these pages and one picture. */
const claimMillis = 120_000
const pollMillis = 1_000
const busyMillis = 2_000
/** The pause after the first failed attempt. Each later one is five times as long. */
const retryMillis = 60_000

const cardOf = Effect.fnUntraced(function*({ accounts, links }: Needs, link: string, preview: Preview) {
  const creator = preview.creator === "" ? undefined : yield* accounts.byUsername(preview.creator)
  const isAllowed = creator !== undefined &&
    Links.isAttributable(preview.url, yield* links.attributionDomains(creator.id))
  return { ...preview, link, ...isAllowed && { creatorId: creator.id } } satisfies Card
})

const save = Effect.fnUntraced(function*(needs: Needs, { id, parts, version }: Post, card: Card | null) {
  if (card === null && Parts.read(parts).card === undefined) return
  const patch = yield* Effect.orDie(Effect.fromResult(Parts.patchOf({ card })))
  yield* needs.calls.setParts(id, { parts: patch, basedOn: version })
  PostChanges.edited(needs, id)
})

const exists = ({ accounts, posts }: Needs, link: Links.OwnLink) =>
  link.kind === "post"
    ? Effect.map(posts.byIds([link.id as Post["id"]]), (found) => found[0] !== undefined)
    : Effect.map(accounts.byUsername(link.username), (found) => found !== undefined)

/** Saves the card of the first link that has one. Returns `failed` if an earlier link may still get one. */
const makeCard = Effect.fnUntraced(function*(needs: Needs, post: Post) {
  let result: "done" | "failed" = "done"
  for (const link of Links.linksOf(post, hostOf(needs.settings.publicUrl)).slice(0, linksMax)) {
    if (Links.cardOf(post, link) !== undefined) return result
    if (link.kind !== "page") {
      if (yield* exists(needs, link)) break
      continue
    }
    const page = yield* needs.fetchPage(link.url)
    if (page === "busy") return page
    if (page === "failed") result = page
    else if (page !== "none") return yield* Effect.as(save(needs, post, yield* cardOf(needs, link.url, page)), result)
  }
  return yield* Effect.as(save(needs, post, null), result)
})

const attempt = Effect.fnUntraced(function*(needs: Needs, job: LinkJob) {
  const { links, posts } = needs
  const [post] = job.attempts > attemptsMax ? [] : yield* posts.byIds([job.postId])
  if (post === undefined) return yield* links.finish(job)
  const page = yield* makeCard(needs, post)
  if (page === "busy") return yield* links.postpone(job, busyMillis, false)
  const isRepeated = page === "failed" && job.attempts < attemptsMax
  yield* isRepeated ? links.postpone(job, retryMillis * 5 ** (job.attempts - 1), true) : links.finish(job)
})

/** A post that was changed or deleted meanwhile is no failure: the next attempt reads it again. */
const work = (needs: Needs, job: LinkJob) =>
  attempt(needs, job).pipe(
    Effect.catchIf(
      (error) => error._tag === "ApiError" && error.status < 500,
      () => needs.links.postpone(job, 0, true)
    ),
    Effect.onInterrupt(() => Effect.ignore(Effect.timeout(needs.links.postpone(job, 0, false), "2 seconds")))
  )

/** Works until the scope closes, except while the front is overloaded. */
export const start = (needs: Needs): Effect.Effect<void, never, Scope.Scope> =>
  Effect.asVoid(QueueWorker.start({
    name: "link-previews",
    everyMillis: pollMillis,
    when: PendingWork.dueIn("link_jobs", "due_at"),
    retryMillis: 10 * pollMillis,
    atOnce,
    claim: (_, underWay: ReadonlyArray<LinkJob>) =>
      needs.overload.isSaving()
        ? Effect.succeed([])
        : Effect.map(needs.links.claim(underWay.map(({ author }) => author), claimMillis), (job) => job ? [job] : []),
    handle: (job) => work(needs, job),
    failure: "looking for links failed; trying again",
    itemFailure: "making a link preview failed; trying again"
  }))
