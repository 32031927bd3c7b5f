/**
 * Publishes scheduled posts when their time comes. Every runner does this, so a crash delays only the posts that this
 * runner had claimed. Each post is claimed in Postgres by one runner, and has a request key. So it is published once,
 * even if the runner dies before it stores the result.
 *
 * A singleton would take seconds to move after a crash, and all posts due in that time would be late. The database's
 * clock decides when a post is due.
 */
import * as FormattedAddressing from "@rookery/domain/formatting/FormattedAddressing"
import * as Addressing from "@rookery/domain/groups/Addressing"
import * as Groups from "@rookery/domain/groups/Groups"
import * as Keywords from "@rookery/domain/moderation/Keywords"
import * as Audience from "@rookery/domain/posts/Audience"
import * as ExternalIds from "@rookery/domain/posts/ExternalIds"
import type { PostDraft } from "@rookery/domain/posts/Post"
import * as ScheduleFailures from "@rookery/domain/posts/ScheduleFailures"
import * as Jobs from "@rookery/observe/Jobs"
import { scheduledPosts } from "@rookery/observe/Metrics"
import * as PostBatches from "@rookery/protocol/PostBatches"
import { KeywordStore } from "@rookery/store/moderation/reports/KeywordStore"
import * as PendingWork from "@rookery/store/PendingWork"
import { type DuePost, publishKeyOf, ScheduledPostStore } from "@rookery/store/posts/ScheduledPostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { ActorClients } from "../ActorClients.ts"
import * as Replication from "../Replication.ts"
import type { Runtime } from "../Runtime.ts"
import * as RemotePolicy from "./RemotePolicy.ts"

type Needs = Runtime & ActorClients

/** Maximum posts that one runner publishes at the same time. Many posts are due on the hour. */
const inFlightMax = 512

/**
 * Longest and shortest pause between two queries for due posts, in milliseconds. A new post is due in five minutes at
 * the earliest, but a post that another runner had claimed may be due at any time.
 */
const pauseMillisMax = 1_000
const pauseMillisMin = 20

/**
 * How long a claim lasts, in milliseconds. If a runner dies, others publish its posts after this time. If a runner is
 * slow, two try the same post, which does no harm.
 */
const claimMillis = 2_000
/** Pause before a post is tried again, in milliseconds. */
const retryMillis = 500
/** A reply whose thread's rules are in an unreachable datacenter is tried this often, and for this long. */
const unreachableRetryMillis = 5_000
const unreachableMillisMax = 3_600_000
/** Shorter than a claim, so that a post is not postponed while another attempt publishes it. */
const policyWaitMillisMax = claimMillis * 0.75

/**
 * Whether a draft outside of groups begins with the name of a private group. An earlier version may have accepted the
 * draft, or the group is newer than the draft. The database itself keeps a post private that plainly addresses a group
 * that still exists.
 */
const missesItsGroup = Effect.fnUntraced(function*(store: ScheduledPostStore["Service"], draft: PostDraft) {
  if (Groups.of(draft) !== null || Audience.meansMessage(draft.visibility)) return false
  const { first } = FormattedAddressing.namesOf(draft, "")
  if (first.length === 0) return false
  const { named } = Addressing.resolve({ first, unclear: [] }, yield* store.groupsNamed(first))
  return named?.visibility === "private" &&
    (named.isClosed || Groups.addressedName(draft.text, "") !== named.username.toLowerCase())
})

/** Reads the rules. The posts of one claim share the result. */
type LoadJudge = Effect.Effect<Keywords.Judge | undefined, StoreError>

/** A rule may be newer than the post, and so may the description of a picture. */
const screen = Effect.fnUntraced(function*(store: ScheduledPostStore["Service"], loadJudge: LoadJudge, post: DuePost) {
  const { account, draft, id, needsScreening } = post
  if (needsScreening !== true || !Keywords.appliesTo(draft)) return undefined
  const media = draft.media?.length ? (yield* store.find(account, id))?.media ?? [] : []
  return (yield* loadJudge)?.({ ...draft, media })
})

/** Publishes the post, or returns why that is impossible. After an error, another attempt may succeed. */
const attempt = Effect.fnUntraced(function*(
  send: PostBatches.Sender,
  store: ScheduledPostStore["Service"],
  threadRefuses: RemotePolicy.Refuses,
  loadJudge: LoadJudge,
  post: DuePost
): Effect.fn.Return<Keywords.Verdict | ScheduleFailures.Failure | "published", unknown> {
  const { account, approvedKey, draft, id, isFrozen } = post
  if (isFrozen === true) return "account_locked"
  if (yield* missesItsGroup(store, draft)) return "unclear_audience"
  const verdict = yield* screen(store, loadJudge, post)
  if (verdict !== undefined) return verdict.action === "hold" ? verdict : "keyword_refused"
  const refusal = yield* threadRefuses(account, draft)
  if (refusal !== undefined) return refusal
  const requestKey = ExternalIds.requestKeyOf(draft) ?? approvedKey ?? publishKeyOf(id)
  return yield* send({ author: account, requestKey, draft }).pipe(
    Effect.as("published" as const),
    Effect.catchTags({
      NotFound: ({ what }) =>
        what === "account" ? Effect.succeed("account_locked" as const) : store.explain(account, draft),
      Refused: ({ code }) => Effect.succeed(ScheduleFailures.of(code))
    })
  )
})

const publish = (
  runner: Needs,
  send: PostBatches.Sender,
  store: ScheduledPostStore["Service"],
  threadRefuses: RemotePolicy.Refuses,
  loadJudge: LoadJudge,
  post: DuePost
) => {
  const { account, approvedKey, id, lateMillis } = post
  return attempt(send, store, threadRefuses, loadJudge, post).pipe(
    Effect.timeout(runner.settings.messageTimeoutMillis),
    Effect.matchEffect({
      onSuccess: (outcome) => {
        if (outcome === "published") return Effect.as(store.complete(id, typeof approvedKey === "string"), "published")
        if (typeof outcome === "object") return Effect.as(store.hold(account, id, outcome.keywords), "refused")
        return outcome === "unreachable" && lateMillis < unreachableMillisMax
          ? Effect.as(store.postpone(id, unreachableRetryMillis), "retried")
          : Effect.as(store.refuse(id, outcome), "refused")
      },
      onFailure: () => Effect.as(store.retry(id, retryMillis), "retried")
    }),
    Effect.map((result) => void scheduledPosts.at(result).value++),
    // The runner is stopping. Another one continues at once.
    Effect.onInterrupt(() => Effect.ignore(store.retry(id, 0))),
    Effect.catch((error) =>
      Effect.logDebug("storing the result of a scheduled post failed; trying again when its claim expires", error)
    )
  )
}

/** Publishes posts until the scope closes. */
export const start = (runner: Needs, replication: Replication.Replication = Replication.none) =>
  Effect.gen(function*() {
    const store = yield* ScheduledPostStore
    const keywords = yield* KeywordStore
    const send = yield* PostBatches.makeSender(runner.directory, runner.settings.messageTimeoutMillis)
    const waitMillis = Math.min(runner.settings.messageTimeoutMillis / 2, policyWaitMillisMax)
    const threadRefuses = yield* RemotePolicy.make(replication, waitMillis)
    let inFlight = 0
    const publishLater = (post: DuePost, loadJudge: LoadJudge) => {
      inFlight++
      runner.runFork(
        Effect.ensuring(
          publish(runner, send, store, threadRefuses, loadJudge, post),
          Effect.sync(() => void inFlight--)
        )
      )
    }
    const publishDue = Effect.gen(function*() {
      const due = yield* store.untilNext
      const posts = due !== undefined && due <= 0 && inFlight < inFlightMax
        ? yield* store.claim(inFlightMax - inFlight, claimMillis)
        : []
      const loadJudge = yield* Effect.cached(Effect.map(keywords.all, Keywords.beforePublishing))
      for (const post of posts) publishLater(post, loadJudge)
      if (due === undefined || due > PendingWork.scheduledSoonMillis) return undefined
      return Jobs.after(Math.min(pauseMillisMax, Math.max(pauseMillisMin, due)))
    })
    const failure = "looking for scheduled posts failed; trying again"
    yield* Jobs.start(
      { name: "scheduled-posts", everyMillis: pauseMillisMax, when: PendingWork.scheduledPosts, failure },
      publishDue
    )
  })
