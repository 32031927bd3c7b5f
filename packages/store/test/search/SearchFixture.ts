/** Posts with realistic ids, which search and trends need. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { PostDraft } from "@rookery/domain/posts/Post"
import * as SearchQuery from "@rookery/domain/search/SearchQuery"
import { Effect } from "effect"
import type { AccountRow } from "../../src/accounts/AccountStore.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { type PostSearch, SearchStore } from "../../src/search/SearchStore.ts"
import { row, versionOf } from "../Database.ts"

export { catchUp, eventuallyAnswers } from "@rookery/testkit/runner/Indexing"

let sequence = 0

/** Returns a new id for this time. */
export const idAt = (millis: number): PostId => Snowflake.make(millis, 7, sequence++ % 4_096) as PostId

/** Publishes a post as if it were written at `millis`. Does not index it yet. */
export const postAt = (author: AccountRow, millis: number, text: string, draft: Partial<PostDraft> = {}) =>
  Effect.gen(function*() {
    const posts = yield* PostStore
    const wanted = { ...row(author, yield* versionOf(author), { ...draft, text }), id: idAt(millis) }
    const [result] = yield* posts.publish([wanted])
    return result?._tag === "Published" ? result.post : yield* Effect.die(new Error(`not published: ${result?._tag}`))
  })

/** Returns all matches, page by page, in search order. */
export const findAll = (viewer: AccountId, text: string, bounds: Partial<PostSearch> = {}) =>
  Effect.gen(function*() {
    const search = yield* SearchStore
    const { above, below, terms } = SearchQuery.parse(text)
    const conditions = terms.filter((term) => term.kind !== "from")
    let asked: PostSearch = {
      conditions,
      viewer,
      above,
      below: below ?? Snowflake.idMax,
      upwards: false,
      limit: 3,
      millis: 8_000,
      ...bounds
    }
    const found: Array<PostId> = []
    for (let pages = 0; pages < 1_000; pages++) {
      const { hits, isWhole, reached } = yield* search.posts(asked)
      found.push(...hits.map(({ id }) => id))
      if (isWhole) return found
      asked = { ...asked, ...(asked.upwards ? { above: reached } : { below: reached }) }
    }
    throw new Error("no end after 1,000 pages")
  })
