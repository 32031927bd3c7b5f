/** Release 0.4 works on a database with attached files, as its processes do during an upgrade and after a rollback. */
import { assert, describe, inject, it } from "@effect/vitest"
import * as Placeholder from "@rookery/domain/internal/files/Placeholder"
import * as Media from "@rookery/domain/internal/media/Media"
import { AccountStore } from "@rookery/store/internal/accounts/AccountStore"
import { AttachmentStore } from "@rookery/store/internal/media/AttachmentStore"
import { PostStore } from "@rookery/store/internal/posts/PostStore"
import * as Drafts from "@rookery/testkit/internal/Drafts"
import * as TestCluster from "@rookery/testkit/internal/TestCluster"
import { Effect } from "effect"
import { released } from "./MessageVersions.ts"
import { commitOf } from "./Releases.ts"

const [author, id, post] = [1_001n, 1_002n, 1_003n]
const [stem, ownStem] = ["ab", "cd"].map((digits) => Media.stemOf(id, digits.repeat(16)))
const file = { key: Media.keyOf(ownStem, "original", "bin"), name: "marks.pdf", format: "pdf", size: 9 }
const media = { id, ...Placeholder.pictureAt(stem), description: null, focus: null, file }

describe("release 0.4", () => {
  const old = released(commitOf("0.4"))

  it.live("keeps a file when it publishes and edits, and shows only its placeholder", () =>
    Effect.scoped(Effect.gen(function*() {
      const url = yield* TestCluster.database(inject("postgresUrl"))
      yield* Effect.gen(function*() {
        const [accounts, attachments, posts] = [yield* AccountStore, yield* AttachmentStore, yield* PostStore]
        yield* accounts.create({ id: author, shard: 1, username: "ann", email: null, passwordHash: null, admin: false })
        yield* attachments.reserve({ id, account: author, purpose: "post", objects: [file.key], media })
        yield* attachments.markStored(id)

        const oldPosts = yield* old("@rookery/store/posts/PostStore").make
        const draft = Drafts.draft("Marks", { media: [id] })
        yield* oldPosts.publish([{ id: post, author, version: undefined, requestKey: "once", draft, claimMillis: 0 }])
        const change = { text: "New", spoiler: "", sensitive: false, language: null }
        yield* oldPosts.edit(post, 1, { ...change, media: [{ id, description: "Term 1" }] })
        const versions = (yield* posts.history(post)).map((version) => version.media)
        assert.deepStrictEqual(versions, [[media], [{ ...media, description: "Term 1" }]])

        const [{ media: [stored] }] = yield* oldPosts.byIds([post])
        const shown = old("@rookery/front/features/media/MediaJson").entity(stored, { publicUrl: "" })
        assert.deepInclude(shown, { type: "image", url: `/media/${stem}-original.webp` })
        assert.notMatch(JSON.stringify(shown), /marks|\.bin/)
      }).pipe(Effect.provide(TestCluster.stores(url, "files beside a release")))
    })))

  it("takes the object of a file for one that it backs up and deletes, but never serves", () => {
    const { isKey, isUnconverted } = old("@rookery/domain/media/Media")
    assert.deepStrictEqual([isKey(file.key), isUnconverted(file.key)], [true, true])
  })
})
