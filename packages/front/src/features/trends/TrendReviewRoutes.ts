/** Mastodon's admin routes for trends: moderators see what would trend, and approve or reject it. */
import type { StoreError } from "@rookery/store/StoreError"
import type { Candidate, TrendKind, TrendReviewStore } from "@rookery/store/trends/TrendReviewStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import type { ApiError } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as JsonText from "../../http/json/JsonText.ts"
import type { Exactly } from "../../http/json/Mismatches.ts"
import * as Output from "../../http/Output.ts"
import { documented, type Route } from "../../http/Route.ts"
import { optionsOf } from "../../Settings.ts"
import * as HashtagSchemas from "../hashtags/HashtagSchemas.ts"
import { actOf, decodeReason, staffRoute } from "../moderation/AdminAccess.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { found, tagNamed } from "../RouteSteps.ts"
import type { SearchAndTrends } from "../search/SearchAndTrends.ts"

type Store = TrendReviewStore["Service"]

interface Needs extends Pick<Deps, "accounts" | "reader" | "settings"> {
  readonly reviews: Store
  readonly searchAndTrends: SearchAndTrends
}

/** An entity of the client API, and what the log says about it. */
interface Shown<Key, A> {
  readonly key: Key
  readonly entity: A
  readonly about: Parameters<Store["decide"]>[4]
}

/** One kind of trend. */
interface Reviewed<Key, A, F> {
  readonly kind: TrendKind
  /** Below `/api/v1/admin/trends/`. */
  readonly path: string
  /** What `show` returns. */
  readonly fields: () => F
  readonly candidates: Effect.Effect<ReadonlyArray<Candidate<Key>>, StoreError>
  readonly keyOf: (id: string) => Effect.Effect<Key, ApiError>
  /** Keeps the order, and leaves out what does not exist or is hidden. */
  readonly show: (keys: ReadonlyArray<Key>) => Effect.Effect<ReadonlyArray<Shown<Key, A>>, ApiError | StoreError>
}

const decodePage = Input.decoder(Schema.Struct(Input.Offsets))

export const reviewRoutes = <Key extends bigint | string, F extends Output.Fields, A extends object = never>(
  deps: Pick<Needs, "accounts" | "reviews" | "settings">,
  reviewed: Reviewed<Key, A, F> & NoInfer<Exactly<A, Output.ObjectOf<F>>>
): ReadonlyArray<Route> => {
  const { candidates, fields, keyOf, kind, path, show }: Reviewed<Key, object, Output.Fields> = reviewed
  const root = `/api/v1/admin/trends/${path}`
  const withDecision = (entity: object, approved: boolean | null) => ({
    ...entity,
    trendable: approved ?? !optionsOf(deps.settings).trends_need_review,
    requires_review: approved === null
  })
  const list = staffRoute(
    deps,
    "moderator",
    "GET",
    root,
    "admin:read",
    Effect.fnUntraced(function*(request) {
      const { limit, offset } = Input.offsetBounds(yield* decodePage(request.fields), 20, 100)
      const decisions = new Map((yield* candidates).slice(offset, offset + limit).map((one) => [one.key, one.approved]))
      const shown = yield* show([...decisions.keys()])
      return Answer.json(shown.map(({ entity, key }) => withDecision(entity, decisions.get(key) ?? null)))
    })
  )
  const decide = (verb: string, approved: boolean) =>
    staffRoute(
      deps,
      "moderator",
      "POST",
      `${root}/:id/${verb}`,
      "admin:write",
      Effect.fnUntraced(function*(request, me) {
        const { about, entity, key } = yield* found((yield* show([yield* keyOf(request.params[0]!)]))[0])
        yield* deps.reviews.decide(kind, String(key), approved, yield* actOf(request, me), about)
        return Answer.json(withDecision(entity, approved))
      })
    )
  const answer = Output.entity(
    `Reviewed${kind.charAt(0).toUpperCase()}${kind.slice(1)}`,
    "What may trend, with the decision about it",
    () => ({
      ...fields(),
      trendable: Output.Flag,
      requires_review: Output.about(Output.Flag, "Whether nobody has decided yet")
    })
  )
  return [
    documented(list, { summary: `Each ${kind} that could trend`, input: decodePage, answer: Output.list(answer) }),
    documented(decide("approve", true), { summary: `Let a ${kind} trend`, input: decodeReason, answer }),
    documented(decide("reject", false), { summary: `Keep a ${kind} from trending`, input: decodeReason, answer })
  ]
}

const tags = (deps: Needs) => reviewRoutes(deps, {
  kind: "tag",
  path: "tags",
  fields: () => ({ ...HashtagSchemas.Tag.fields(), usable: Output.Flag, listable: Output.Flag }),
  candidates: deps.reviews.tags,
  keyOf: tagNamed,
  show: (names) =>
    Effect.map(deps.searchAndTrends.tagEntities(names), (all) =>
      all.map((tag) => ({
        key: tag.name,
        entity: { ...tag, usable: true, listable: true },
        about: { subject: `#${tag.name}` }
      })))
})

/** Reads as a visitor does, so that a moderator's own blocks and mutes hide nothing. */
const posts = (deps: Needs) => reviewRoutes(deps, {
  kind: "status",
  path: "statuses",
  fields: PostSchemas.Status.fields,
  candidates: deps.reviews.posts,
  keyOf: Input.postId,
  show: Effect.fnUntraced(function*(ids: ReadonlyArray<bigint>) {
    const items = yield* deps.reader.visible(undefined, ids, "offered")
    const entities = JsonText.parse(yield* deps.reader.present(undefined, items))
    return items.map(({ author, rendered }, i) => ({
      key: rendered.id,
      entity: entities[i]!,
      about: { account: author.row.id, post: rendered.id }
    }))
  })
})

export const routes = (deps: Needs): ReadonlyArray<Route> => [...tags(deps), ...posts(deps)]
