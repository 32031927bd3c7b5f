import { assert, layer } from "@effect/vitest"
import * as Audience from "@rookery/domain/posts/Audience"
import { visibilities } from "@rookery/domain/posts/Post"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as AudienceSql from "../../src/posts/AudienceSql.ts"
import * as Database from "../Database.ts"

/** Each way in which a post is stored. */
const rows = [
  ["public", undefined, "public"],
  ["unlisted", undefined, "unlisted"],
  ["private", undefined, "followers"],
  ["direct", undefined, "message"],
  ["public", "group", "publicInGroup"],
  ["unlisted", "group", "unlistedInGroup"],
  ["direct", "group", "privateGroup"],
  ["direct", "comment", "comment"],
  ["direct", "onlyMe", "onlyMe"]
]
const partsOf = { group: '{"group":"7"}', comment: '{"commentOn":"7"}', onlyMe: '{"onlyMe":true}' }
const open = ["public", "unlisted", "publicInGroup", "unlistedInGroup"]

/** The question in the domain, as a condition, as an SQL function, and the audiences for which it holds. */
const questions = [
  [Audience.isPublic, AudienceSql.isPublic, "is_public(visibility)", ["public", "publicInGroup"]],
  [Audience.isOpen, AudienceSql.isOpen, "is_open(visibility)", open],
  [Audience.isFollowersOnly, AudienceSql.isFollowersOnly, "is_followers_only(visibility)", ["followers"]],
  [Audience.isOpenToFollowers, AudienceSql.isOpenToFollowers, "is_open_to_followers(visibility)", [
    ...open,
    "followers"
  ]],
  [Audience.isMessage, AudienceSql.isMessage, "is_message(visibility, parts)", ["message"]],
  [Audience.isPrivateGroup, AudienceSql.isInPrivateGroup, "is_in_private_group(visibility, parts)", ["privateGroup"]],
  [Audience.isComment, AudienceSql.isComment, undefined, ["comment"]],
  [Audience.isOnlyMe, AudienceSql.isOnlyMe, undefined, ["onlyMe"]],
  [Audience.reachesFollowers, AudienceSql.reachesFollowers, undefined, ["public", "unlisted", "followers"]]
]

layer(Database.layer, { excludeTestServices: true, timeout: "60 seconds" })("audiences", (it) => {
  it.effect("get the same answers from the domain, the conditions and the SQL functions", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      for (const [visibility, mark, audience] of rows) {
        assert.strictEqual(Audience.of({ visibility, parts: partsOf[mark] }), audience)
        assert.strictEqual(Audience.fromNumber(visibilities.indexOf(visibility), mark), audience)
        const row = `SELECT visibility_number('${visibility}') AS visibility, ${
          mark ? `'${partsOf[mark]}'` : "NULL"
        }::jsonb AS parts`
        for (const [ask, condition, call = condition("p"), holdsFor] of questions) {
          const [{ answers }] = yield* sql.unsafe(
            `SELECT to_json(ARRAY[${condition("p")}, ${call}]) AS answers FROM (${row}) p`
          )
          const wanted = holdsFor.includes(audience)
          assert.deepStrictEqual([ask(audience), ...answers], [wanted, wanted, wanted], `${call} of ${audience}`)
        }
      }
    }))

  it.effect("are found through partial indexes, in both forms", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const planOf = (query) =>
        sql.withTransaction(Effect.andThen(sql`SET LOCAL enable_seqscan = off`, sql.unsafe(`EXPLAIN ${query}`))).pipe(
          Effect.map((lines) => lines.map((line) => line["QUERY PLAN"]).join("\n"))
        )
      const posts = "SELECT id FROM posts p WHERE deleted_at IS NULL AND"
      for (
        const [query, ...conditions] of [
          ["SELECT post_id FROM post_tags p WHERE tag = 'a' AND", AudienceSql.isPublic("p"), "is_public(visibility)"],
          [`${posts} author = 1 AND content <> 1 AND`, AudienceSql.isOpen("p"), "is_open(visibility)"],
          [posts, AudienceSql.isMessageOrInPrivateGroup("p"), "is_message_or_in_private_group(visibility)"],
          [posts, `${AudienceSql.groupOf("p")} = 7`]
        ]
      ) {
        // An index that implies the condition leaves nothing to filter.
        for (const condition of conditions) {
          assert.notInclude(yield* planOf(`${query} ${condition}`), "Filter:", condition)
        }
      }
    }))
})
