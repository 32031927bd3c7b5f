/**
 * Handles the messages to one `PostOwner`. The actor's state, and the order of its changes, are in `PostOwnerState.ts`.
 * Batched likes (`PublisherLive.ts`) use the same state.
 */
import { Bus } from "@rookery/bus/Bus"
import * as Groups from "@rookery/domain/groups/Groups"
import { type AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import * as Media from "@rookery/domain/media/Media"
import * as Poll from "@rookery/domain/polls/Poll"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import * as Narrowing from "@rookery/domain/posts/Narrowing"
import * as Parts from "@rookery/domain/posts/Parts"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { parentsOf, type Post } from "@rookery/domain/posts/Post"
import { NotFound, Refused, refused, Unavailable } from "@rookery/protocol/Errors"
import { editedMeanwhile, PostOwner, type SetParts } from "@rookery/protocol/PostOwner"
import { ticketOf } from "@rookery/protocol/WriteTickets"
import type { AuditInfo } from "@rookery/store/moderation/ModerationStore"
import { type EditChange, PostStore } from "@rookery/store/posts/PostStore"
import { Effect, Result } from "effect"
import { Entity } from "effect/cluster"
import type { ActorClients } from "../ActorClients.ts"
import * as PostEvents from "../hashtags/PostEvents.ts"
import type * as Invalidations from "../Invalidations.ts"
import * as NotificationDelivery from "../notifications/NotificationDelivery.ts"
import type { OutboxClaims } from "../outbox/OutboxClaims.ts"
import * as OutboxSweeper from "../outbox/OutboxSweeper.ts"
import type { VoteBatches } from "../polls/VoteBatches.ts"
import type { Runtime } from "../Runtime.ts"
import * as StaleVersions from "../StaleVersions.ts"
import type { Liking } from "./Liking.ts"
import type { PostOwners } from "./PostOwners.ts"
import * as PostOwnerState from "./PostOwnerState.ts"

export type Needs =
  & Runtime
  & ActorClients
  & NotificationDelivery.NotificationSignal
  & Pick<OutboxClaims, "outboxDue">
  & Pick<Invalidations.PostInvalidations, "interacted">

/** What all `PostOwner` actors of a runner share. */
interface Shared {
  readonly owners: PostOwners
  readonly liking: Liking
  readonly votes: VoteBatches
}

/** An edit as the message has it: with changes of the parts, not their new value. */
type RequestedEdit = Omit<EditChange, "parts"> & { readonly parts?: PartsBlob.Patch }

const asAnswer = (error: unknown): NotFound | Refused | Unavailable =>
  error instanceof NotFound || error instanceof Refused || error instanceof Unavailable
    ? error
    : new Unavailable({ reason: String(error) })

const gone = new NotFound({ what: "post" })

const staleEdit = refused(editedMeanwhile, "conflict")
const tooManyEdits = refused(
  `Validation failed: A post can be edited ${Limits.editsMax} times at most`,
  "too_many_edits",
  Limits.editsMax
)

const blank = new Refused({ reason: "Validation failed: A post without text needs a custom field" })

const isBlank = ({ media, text }: Post, parts: PartsBlob.PartsBlob | undefined): boolean =>
  text.trim() === "" && media.length === 0 && !Parts.replaceText(parts)

const withCustom = (post: Post, patch: PartsBlob.Patch, merge?: string): Result.Result<PartsBlob.Patch, string> =>
  merge === undefined
    ? Result.succeed(patch)
    : Result.map(CustomFields.merged(Parts.read(post.parts).custom, merge), (custom) => ({ ...patch, custom }))

/** Applies the changes of the parts to those that the post has now. */
const partsAfter = (
  post: Post,
  patch: PartsBlob.Patch,
  mergeCustom?: string
): Effect.Effect<PartsBlob.PartsBlob | undefined, Refused> =>
  Effect.mapError(
    Effect.fromResult(
      Result.flatMap(withCustom(post, patch, mergeCustom), (all) => PartsBlob.patched(post.parts, all))
    ),
    (reason) => new Refused({ reason: `Validation failed: ${reason}` })
  )

const changeOf = (post: Post, { parts, ...change }: RequestedEdit): Effect.Effect<EditChange, Refused> =>
  parts === undefined
    ? Effect.succeed(change)
    : Effect.map(partsAfter(post, parts), (blob) => blob === post.parts ? change : { ...change, parts: blob ?? null })

/** The error texts of Mastodon. */
const voteRefusals = {
  Voted: refused("Validation failed: You have already voted on this poll", "already_voted"),
  Expired: refused("Validation failed: The poll has already ended", "poll_ended"),
  NoChoice: refused("Validation failed: The chosen vote option does not exist", "unknown_choice"),
  Own: refused("Validation failed: You cannot vote in your own polls", "own_poll")
}

export const PostOwnerLive = (runner: Needs, { liking, owners, votes }: Shared) =>
  PostOwner.toLayer(
    Effect.gen(function*() {
      const { entityId } = yield* Entity.CurrentAddress
      const id = PostId.make(BigInt(entityId))
      const posts = yield* PostStore
      const bus = yield* Bus

      /** Runs a change exclusively. The actor caches the resulting post, except after a deletion. */
      const exclusively = (change: Effect.Effect<Post, unknown>, isDeletion = false) =>
        owners.inTurn(
          id,
          "alone",
          (owner) =>
            Effect.tap(
              change,
              (post) => Effect.sync(() => PostOwnerState.setPost(owner, isDeletion ? undefined : post))
            )
        ).pipe(Effect.mapError(asAnswer))

      const load = Effect.flatMap(
        posts.byIds([id]),
        ([post]) => post === undefined ? Effect.fail(gone) : Effect.succeed(post)
      )

      const owned = (by: AccountId) =>
        Effect.flatMap(load, (post) => (post.author === by ? Effect.succeed(post) : Effect.fail(gone)))

      // The author's actor processes the outbox row now. If that fails, the sweeper finds the row later.
      const driveLater = (author: AccountId, outboxId: bigint) =>
        Effect.sync(() =>
          runner.runFork(
            runner.actors.author(String(author)).Resume({ outboxId }).pipe(
              Effect.timeout(runner.settings.claimMillis),
              Effect.catch((error) =>
                Effect.logDebug("the change of a post could not be delivered; the outbox will retry it", error)
              )
            )
          )
        )

      /**
       * Returns the posts that a change affects. A deletion also lowers the counters of the replied or reposted post.
       */
      const changedBy = (kind: "edit" | "delete", post: Post): ReadonlyArray<PostId> =>
        kind === "edit" ? [id] : [id, ...parentsOf(post)]

      /** Also for a repeated change: the first attempt may have committed, and failed before its invalidation. */
      const invalidate = (kind: "edit" | "delete", post: Post) =>
        Effect.as(runner.interacted(changedBy(kind, post), post.repostOf === null ? [] : [post.author]), post)

      const afterWrite = (kind: "edit" | "delete", written: { readonly post: Post; readonly outboxId: bigint }) =>
        invalidate(kind, written.post).pipe(
          Effect.andThen(PostEvents.send(bus, posts, kind, written.post)),
          Effect.andThen(driveLater(written.post.author, written.outboxId)),
          // The post's group has a separate outbox row.
          Effect.map(() => Groups.of(written.post) === null ? undefined : OutboxSweeper.wake(runner))
        )

      const isSame = (post: Post, change: EditChange): boolean =>
        post.text === change.text && post.spoiler === change.spoiler && post.sensitive === change.sensitive &&
        post.language === change.language && change.parts === undefined &&
        (change.media === undefined || Media.isUnchanged(post.media, change.media)) &&
        (change.poll === undefined || Poll.isSame(post.poll, change.poll, Date.now()))

      const editOnce = (by: AccountId, requested: RequestedEdit, basedOn: number | undefined) =>
        Effect.gen(function*() {
          const post = yield* owned(by)
          const change = yield* changeOf(post, requested)
          if (isSame(post, change)) return yield* invalidate("edit", post)
          if (basedOn !== undefined && basedOn !== post.version) return yield* Effect.fail(staleEdit)
          // Changes of parts raise the version too, so only the history tells the number of edits.
          if (post.version > Limits.editsMax && (yield* posts.history(id)).length > Limits.editsMax) {
            return yield* Effect.fail(tooManyEdits)
          }
          const written = yield* Effect.catchTag(
            posts.edit(id, post.version, { ...change, partsBefore: post.parts }),
            "NoMedia",
            () => Effect.fail(refused(Media.unusable, "attachment_gone"))
          )
          if (written === undefined) return undefined
          NotificationDelivery.wake(runner)
          yield* afterWrite("edit", written)
          yield* PostEvents.sendLeftFeeds(bus, post, written.post)
          return written.post
        })

      const setPartsOnce = (
        { basedOn, by, mergeCustom, parts: patch }: typeof SetParts.payloadSchema.Type,
        ticket: bigint | undefined
      ) =>
        Effect.gen(function*() {
          const post = yield* (by === undefined ? load : owned(by))
          if (post.repostOf !== null || post.absent === true) return yield* Effect.fail(gone)
          const parts = yield* partsAfter(post, patch, mergeCustom)
          if (parts === post.parts) return yield* invalidate("edit", post)
          if (mergeCustom !== undefined && isBlank(post, parts)) return yield* Effect.fail(blank)
          if (basedOn !== undefined && basedOn !== post.version) return yield* Effect.fail(staleEdit)
          const written = yield* posts.setParts(id, post.version, parts, ticket)
          if (written !== undefined) yield* afterWrite("edit", written)
          return written?.post
        })

      const narrow = (by: AccountId, target: Narrowing.Target) =>
        Effect.gen(function*() {
          const before = yield* owned(by)
          if (before.absent === true) return yield* Effect.fail(gone)
          const code = Narrowing.refusalOf(before, target)
          if (code !== undefined) {
            return yield* Effect.fail(refused(`Validation failed: ${Narrowing.refusals[code]}`, code))
          }
          const outboxId = yield* posts.narrow(by, id, target)
          // The post may no longer count among the replies of its parent.
          yield* runner.interacted([id, ...parentsOf(before)], [])
          if (outboxId !== undefined) yield* driveLater(by, outboxId)
          OutboxSweeper.wake(runner)
          return yield* load
        })

      const removeNow = (act?: AuditInfo) =>
        Effect.gen(function*() {
          const written = yield* posts.remove(id, act)
          if (written === undefined) return yield* Effect.fail(gone)
          yield* afterWrite("delete", written)
          // Its reposts are deleted too, and each has a row in the outbox.
          if (written.post.reposts + written.post.bookmarks > 0) OutboxSweeper.wake(runner)
          return written.post
        })

      /**
       * Answers a repeated deletion like the first one: with the deleted post as it was. `author` limits this to posts
       * of that author. Without `again`, the client has repeated its request, and gets 404.
       */
      const orAlreadyDeleted = (again = false, author?: AccountId) =>
        Effect.catchIf(
          (error: unknown) => error === gone,
          () =>
            Effect.flatMap(
              posts.deleted(id),
              (post) =>
                post === undefined || (author !== undefined && post.author !== author)
                  ? Effect.fail(gone)
                  : Effect.andThen(invalidate("delete", post), again ? Effect.succeed(post) : Effect.fail(gone))
            )
        )

      const remove = ({ again, by }: { readonly by: AccountId; readonly again?: boolean }) =>
        Effect.andThen(owned(by), removeNow()).pipe(orAlreadyDeleted(again, by))

      const moderate = ({ again, ...act }: AuditInfo & { readonly again?: boolean }) =>
        removeNow(act).pipe(orAlreadyDeleted(again))

      const setLike = (account: AccountId, liked: boolean, emoji: string | undefined, ticket: bigint | undefined) =>
        Effect.flatMap(
          liking([{ postId: id, account, liked, emoji, version: undefined }], ticket),
          ([outcome]) => outcome === "gone" ? Effect.fail(gone) : Effect.succeed(outcome!.post!)
        )

      const vote = (
        { again = false, by, choices }: { readonly by: AccountId; readonly choices: number; readonly again?: boolean },
        ticket: bigint | undefined
      ) =>
        Effect.flatMap(
          owners.inTurn(id, "shared", () => votes({ postId: id, account: by, choices, ticket, again })),
          ({ post, result }): Effect.Effect<Post, NotFound | Refused> => {
            if (post === undefined || result === "NotFound") return Effect.fail(gone)
            return result === "Counted" ? Effect.succeed(post) : Effect.fail(voteRefusals[result])
          }
        )

      return PostOwner.of({
        Edit: ({ headers, payload: { basedOn, by, ...change } }) =>
          exclusively(StaleVersions.retry(editOnce(by, { ...change, ticket: ticketOf(headers) }, basedOn))),
        SetParts: ({ headers, payload }) => exclusively(StaleVersions.retry(setPartsOnce(payload, ticketOf(headers)))),
        Narrow: ({ payload }) => exclusively(narrow(payload.by, payload.target)),
        Delete: ({ payload }) => exclusively(remove(payload), true),
        Moderate: ({ payload }) => exclusively(moderate(payload), true),
        SetLike: ({ headers, payload }) =>
          Effect.mapError(setLike(payload.by, payload.liked, payload.emoji, ticketOf(headers)), asAnswer),
        Vote: ({ headers, payload }) => Effect.mapError(vote(payload, ticketOf(headers)), asAnswer)
      })
    }),
    { concurrency: "unbounded", disableFatalDefects: true }
  )
