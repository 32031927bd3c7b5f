/** After a rollback, an edit through the previous release gives a comment or "only me" no new reader. */
import { assert, inject, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Audience from "@rookery/domain/posts/Audience"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { draft } from "@rookery/testkit/Drafts"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { released } from "./MessageVersions.ts"
import { previous } from "./Releases.ts"

const old = released(previous.commit)

const story = Effect.gen(function*() {
  const [accounts, posts] = [yield* AccountStore, yield* PostStore]
  const oldPosts = yield* old("@rookery/store/posts/PostStore").make
  const [author, sam, root, comment, note] = [1, 2, 3, 4, 5].map((n) => Snowflake.make(Date.now(), 1, n))
  for (const [id, username] of [[author, "eva"], [sam, "sam"]]) {
    yield* accounts.create({ id, shard: 1, username, email: null, passwordHash: null, admin: false })
  }
  const publish = (id, more) =>
    posts.publish([{ id, author, version: undefined, requestKey: `${id}`, claimMillis: 0, draft: draft("Hi", more) }])
  yield* publish(root, { visibility: "private" })
  yield* publish(comment, { visibility: "direct", replyTo: root, parts: `{"commentOn":"${root}"}` })
  yield* publish(note, { mentions: ["sam"] })
  yield* posts.narrow(author, note, "only_me")

  for (const [id, audience] of [[comment, "comment"], [note, "onlyMe"]]) {
    const [{ parts, version }] = yield* oldPosts.byIds([id])
    const edit = { text: "@sam secret", spoiler: "", sensitive: false, language: null, mentions: ["sam"] }
    const { post } = yield* oldPosts.edit(id, version, { ...edit, partsBefore: parts })
    // The previous release shows such a post only to its author.
    assert.deepInclude(post, { text: edit.text, visibility: "direct", mentions: [] })
    assert.strictEqual(Audience.of((yield* posts.byIds([id]))[0]), audience)
  }
})

it.live("an edit through the previous release mentions nobody in a comment or in a narrowed post", () =>
  Effect.scoped(Effect.flatMap(
    TestCluster.database(inject("postgresUrl")),
    (url) => Effect.provide(story, TestCluster.stores(url, "audiences"))
  )))
