/**
 * Finds pages of posts. A page ends when it is full, when all posts are searched, or when its time is up. After a
 * timeout the search is not complete, and `reached` says where to continue.
 */
import * as Groups from "@rookery/domain/groups/Groups"
import type { Condition } from "@rookery/domain/search/SearchQuery"
import type { PostSearch as StoreSearch, SearchStore } from "@rookery/store/search/SearchStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Hydrated } from "../../read/Hydration.ts"
import type { Reader } from "../../read/Reader.ts"
import { visiting } from "../../read/Relationships.ts"
import type { Account } from "../auth/Identity.ts"

/** The search conditions, and the ids between which to search, both exclusive. */
export interface PostQuestion {
  readonly conditions: ReadonlyArray<Condition>
  readonly above: bigint
  readonly below: bigint
  /** Whether to return the page right above `above` instead of the newest one. */
  readonly upwards: boolean
  readonly limit: number
  readonly group?: NonNullable<StoreSearch["group"]>
}

export interface FoundPosts {
  /** Newest first. */
  readonly items: ReadonlyArray<Hydrated>
  /** The id from which the next page continues, in the direction of the search. */
  readonly reached: bigint
  /** Whether all posts were searched. */
  readonly isWhole: boolean
  /** Set if posts may be missing because another datacenter did not answer. */
  readonly isPartial?: true
}

export interface PostSearch {
  readonly page: (viewer: Account, question: PostQuestion) => Effect.Effect<FoundPosts, StoreError>
}

/** Extra hits to request, because some may be hidden from the viewer. */
const spare = 8
const hitsMax = 200
/** With less time left than this, in milliseconds, no further search starts. */
const millisMin = 50

/** `now` is a clock in milliseconds with any start. */
export const make = (
  search: SearchStore["Service"],
  reader: Pick<Reader, "visible">,
  millisMax: number,
  now: () => number,
  isUnavailable: (id: bigint) => boolean = () => false
): PostSearch => {
  /**
   * Returns the visible hits. It leaves out posts that were edited after they were indexed, because the words may be
   * gone. A group has the rules of its own timeline.
   */
  const shown = (
    viewer: Account,
    { group }: PostQuestion,
    hits: ReadonlyArray<{ readonly id: bigint; readonly version: number }>
  ) => {
    const versions = new Map(hits.map(({ id, version }) => [id, version]))
    return Effect.map(
      reader.visible(visiting(viewer, group?.id), hits.map(({ id }) => id), group ? "profile" : "offered", null),
      (items) =>
        items.filter(({ rendered: { post } }) =>
          versions.get(post.id) === post.version && (group === undefined || Groups.of(post) === group.id)
        )
    )
  }

  const fill = (
    viewer: Account,
    question: PostQuestion,
    until: number,
    found: Pick<FoundPosts, "isPartial" | "items">
  ): Effect.Effect<FoundPosts, StoreError> =>
    Effect.gen(function*() {
      const { limit, upwards } = question
      const left = until - now()
      const asked = Math.min(hitsMax, limit - found.items.length + spare)
      const { hits, isPartial, isWhole, reached } = yield* search.posts({
        ...question,
        viewer: viewer.id,
        limit: asked,
        millis: left
      })
      const items = [...found.items, ...(yield* shown(viewer, question, hits))]
      const lacksSome = isPartial === true || hits.some(({ id }) => isUnavailable(id))
      const all = { ...found, items, ...lacksSome && { isPartial: true as const } }
      if (items.length > limit || (items.length === limit && !isWhole)) {
        const page = items.slice(0, limit)
        return { ...all, items: page, reached: page[limit - 1]!.rendered.id, isWhole: false }
      }
      if (isWhole || until - now() < millisMin) return { ...all, reached, isWhole }
      return yield* fill(viewer, { ...question, ...(upwards ? { above: reached } : { below: reached }) }, until, all)
    })

  return {
    page: (viewer, question) =>
      Effect.map(
        Effect.suspend(() => fill(viewer, question, now() + millisMax, { items: [] })),
        (found) => question.upwards ? { ...found, items: found.items.toReversed() } : found
      )
  }
}
