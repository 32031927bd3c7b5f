import { assert, inject, layer } from "@effect/vitest"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { type Post, visibilities } from "@rookery/domain/posts/Post"
import * as VisibilityRules from "@rookery/domain/posts/VisibilityRules"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import * as TimelineRules from "@rookery/domain/timelines/TimelineRules"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { AccountRow } from "../../src/accounts/AccountStore.ts"
import { FollowedTagStore } from "../../src/hashtags/FollowedTagStore.ts"
import { onlyVisible } from "../../src/posts/ShownToSql.ts"
import { TimelineStore } from "../../src/timelines/TimelineStore.ts"
import * as Database from "../Database.ts"

const seed = inject("oracleSeed")

/** The relation between two people in the database. */
interface Relation {
  readonly follows: boolean
  readonly reblogs: boolean
  readonly languages: ReadonlyArray<string>
  readonly blocks: boolean
  readonly mutes: boolean
}

const relate = (random: Seeded.Seeded, one: AccountRow, other: AccountRow) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const relation: Relation = {
      follows: random.chance(0.5),
      reblogs: random.chance(0.7),
      languages: random.pick([[], [], ["en"], ["de", "fr"]]),
      blocks: random.chance(0.1),
      mutes: random.chance(0.15)
    }
    const pair = [one.id, other.id, one.no, other.no] as const
    if (relation.follows) {
      yield* sql`
        INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active, reblogs, languages)
        VALUES (${pair[0]}, ${pair[1]}, ${pair[2]}, ${pair[3]}, 1, true, ${relation.reblogs},
          ARRAY(SELECT jsonb_array_elements_text(${JSON.stringify(relation.languages)}::jsonb)))`
    }
    if (relation.blocks) {
      yield* sql`INSERT INTO blocks (account, target, account_no, target_no) VALUES (${pair[0]}, ${pair[1]}, ${
        pair[2]
      }, ${pair[3]})`
    }
    if (relation.mutes) {
      yield* sql`
        INSERT INTO mutes (account, target, account_no, target_no, notifications) VALUES (${pair[0]}, ${pair[1]}, ${
          pair[2]
        }, ${pair[3]}, true)`
    }
    return relation
  })

/** Inserts a post directly, without the checks of publishing, to test every kind of post with every kind of reader. */
const insertPost = (post: Post) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const mentions = post.mentions.length === 0
      ? null
      : JSON.stringify(post.mentions.map(({ id }) => ({ id: String(id), username: "" })))
    yield* sql`
      INSERT INTO posts (id, author, author_no, visibility, language, repost_of, reply_to, reply_to_author, mentions)
      VALUES (${post.id}, ${post.author}, ${post.authorNo}, ${
        visibilities.indexOf(post.visibility)
      }, ${post.language}, ${post.repostOf},
        ${post.replyToAuthor}, ${post.replyToAuthor}, ${mentions}::jsonb)`
    for (const tag of TextTokens.tagsOf(post.text)) {
      yield* sql`INSERT INTO post_tags (post_id, tag, author, visibility) VALUES (${post.id}, ${tag}, ${post.author}, ${
        visibilities.indexOf(post.visibility)
      })`
    }
    for (const { id } of post.mentions) {
      yield* sql`INSERT INTO post_mentions (account, post_id) VALUES (${id}, ${post.id})`
    }
  })

layer(Database.layer, { excludeTestServices: true })("the posts that a query leaves out for a viewer", (it) => {
  it.effect(`are those that the visibility rules hide (seed ${seed})`, () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const random = Seeded.make(seed)
      const people = yield* Database.people(6)
      const suspended = people[5]!
      yield* Database.suspend(suspended)
      const relations = new Map<string, Relation>()
      for (const one of people) {
        for (const other of people) {
          if (one !== other) relations.set(`${one.id} ${other.id}`, yield* relate(random, one, other))
        }
      }
      const followedTags = new Map<AccountId, string>()
      for (const one of people) {
        if (!random.chance(0.5)) continue
        followedTags.set(one.id, random.pick(["cats", "dogs"]))
        yield* (yield* FollowedTagStore).set(one.id, followedTags.get(one.id)!, true)
      }
      const posts: Array<Post> = []
      for (let i = 0; i < 150; i++) {
        const author = random.pick(people)
        const inner = i > 30 && random.chance(0.4)
          ? random.pick(posts.filter((post) => post.repostOf === null))
          : undefined
        const post = {
          id: Database.newId() as PostId,
          author: author.id,
          authorNo: author.no,
          visibility: random.pick(visibilities),
          language: inner === undefined ? random.pick([null, "en", "de"]) : null,
          repostOf: inner?.id ?? null,
          replyToAuthor: inner === undefined && random.chance(0.4) ? random.pick(people).id : null,
          text: inner === undefined ? random.pick(["", "", "#cats", "#dogs"]) : "",
          mentions: inner === undefined && random.chance(0.3) ? [{ id: random.pick(people).id, username: "" }] : []
        } as unknown as Post
        yield* insertPost(post)
        posts.push(post)
      }
      const subject = (viewer: AccountRow | undefined, post: Post): VisibilityRules.ViewedPost => {
        const to = relations.get(`${viewer?.id} ${post.author}`)
        const from = relations.get(`${post.author} ${viewer?.id}`)
        const standing: VisibilityRules.Relationship = viewer?.id === post.author ?
          VisibilityRules.self :
          to === undefined ?
          VisibilityRules.stranger :
          {
            self: false,
            follows: to.follows,
            blocked: to.blocks || from!.blocks,
            mutes: to.mutes,
            withoutReposts: to.follows && !to.reblogs,
            languages: to.follows && to.languages.length > 0 ? new Set(to.languages) : undefined
          }
        const mentioned = post.mentions.some(({ id }) => id === viewer?.id)
        const hides = (id: AccountId): boolean =>
          relations.get(`${viewer?.id} ${id}`)?.blocks === true || relations.get(`${viewer?.id} ${id}`)?.mutes === true
        const tag = viewer && followedTags.get(viewer.id)
        return {
          visibility: post.visibility,
          language: post.language,
          disabled: post.author === suspended.id,
          mentioned,
          relationship: standing,
          mentionsHidden: post.mentions.some(({ id }) => hides(id)),
          unwantedReply: viewer !== undefined &&
            !TimelineRules.isReplyWanted(
              post,
              viewer.id,
              (other) => relations.get(`${viewer.id} ${other}`)?.follows === true
            ),
          inFollowedTag: post.visibility === "public" && tag !== undefined && post.text === `#${tag}`
        }
      }
      for (const viewer of [undefined, ...people.slice(0, 5)]) {
        for (const place of VisibilityRules.displayContexts) {
          const expected = posts.filter((post) => {
            const inner = posts.find(({ id }) => id === post.repostOf)
            // The condition lets all replies into lists.
            return VisibilityRules.isShown(place, {
              ...subject(viewer, post),
              ...(place === "list" ? { unwantedReply: false } : {})
            }, inner && subject(viewer, inner))
          })
          const to = { viewer: viewer?.id, context: place }
          const found = yield* sql<{ id: PostId }>`SELECT id FROM posts WHERE true ${
            onlyVisible(sql, to, "posts.id")
          } ORDER BY id`
          assert.deepStrictEqual(
            found.map(({ id }) => id),
            expected.map(({ id }) => id),
            `viewer ${viewer?.id}, ${place}`
          )
        }
        for (const author of people) {
          yield* ownTimeline(viewer?.id, author, posts, (post) => {
            const inner = posts.find(({ id }) => id === post.repostOf)
            return VisibilityRules.isShown("profile", subject(viewer, post), inner && subject(viewer, inner))
          })
        }
      }
    }))

  it.effect("are not read at all on a profile with 5,000 followers-only posts", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const { authorPage } = yield* TimelineStore
      const [ann, bob] = yield* Database.people(2)
      const first = yield* Database.post(ann!)
      const named = Database.newId() as PostId
      yield* insertPost(
        {
          id: named,
          author: ann!.id,
          authorNo: ann!.no,
          visibility: "private",
          language: null,
          repostOf: null,
          replyToAuthor: null,
          text: "",
          mentions: [{ id: bob!.id, username: "" }]
        } as unknown as Post
      )
      const from = Database.newId()
      yield* sql`
        INSERT INTO posts (id, author, author_no, visibility) SELECT ${from + 10_000n}::bigint + n, ${ann!.id}, ${
          ann!.no
        }, 2 FROM generate_series(1, 5000) n`
      yield* sql`ANALYZE posts`
      const query = {
        maxId: undefined,
        sinceId: 0n,
        minId: 0n,
        limit: 20,
        excludeReplies: false,
        excludeReposts: false,
        includePrivate: false
      }
      for (const minId of [0n, 1n]) {
        const anybody = { viewer: undefined, context: "profile" } as const
        for (
          const [shownTo, expected] of [
            [undefined, [first.id]],
            [anybody, [first.id]],
            [{ ...anybody, viewer: bob!.id }, [named, first.id]]
          ] as const
        ) {
          const [ids, rows] = yield* sql.withTransaction(Effect.gen(function*() {
            // The counters also contain earlier transactions that the connection has not reported yet.
            const counters = sql<{ rows: bigint }>`
              SELECT sum(coalesce(idx_tup_fetch, 0) + seq_tup_read)::bigint AS rows FROM pg_stat_xact_user_tables WHERE relname LIKE 'posts%'`
            const [before] = yield* counters
            const found = yield* authorPage(ann!.id, { ...query, minId, shownTo })
            const [after] = yield* counters
            return [found, Number(after!.rows - before!.rows)] as const
          }))
          assert.deepStrictEqual(ids, expected)
          assert.isBelow(rows, 50)
        }
      }
    }))
})

/** Checks the same for a profile page, which uses other queries and never has direct posts. */
const ownTimeline = (
  viewer: AccountId | undefined,
  author: AccountRow,
  posts: ReadonlyArray<Post>,
  isShown: (post: Post) => boolean
) =>
  Effect.gen(function*() {
    const { authorPage } = yield* TimelineStore
    const expected = posts.filter((post) => post.author === author.id && post.visibility !== "direct" && isShown(post))
      .map(({ id }) => id)
    const query = {
      maxId: undefined,
      sinceId: 0n,
      excludeReplies: false,
      excludeReposts: false,
      includePrivate: true,
      limit: 200
    }
    for (const minId of [0n, 1n]) {
      const found = yield* authorPage(author.id, { ...query, minId, shownTo: { viewer, context: "profile" } })
      assert.deepStrictEqual(found.toReversed(), expected, `${author.id} for ${viewer}`)
    }
  })
