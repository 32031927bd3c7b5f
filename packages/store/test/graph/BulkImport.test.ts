import { assert, layer } from "@effect/vitest"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { AccountStore } from "../../src/accounts/AccountStore.ts"
import { AuthorStore } from "../../src/author/AuthorStore.ts"
import * as BulkImport from "../../src/graph/BulkImport.ts"
import { TimelineStore } from "../../src/timelines/TimelineStore.ts"
import * as Database from "../Database.ts"

layer(Database.layer, { excludeTestServices: true })("bulk import", (it) => {
  it.effect("creates accounts once, returns existing ones, and skips names of deleted accounts", () =>
    Effect.gen(function*() {
      const names = ["u1", "u2", "u3"]
      const wanted = (all: ReadonlyArray<string>) =>
        all.map((username) => ({ id: Database.newId() as AccountId, shard: 7, username }))
      const first = yield* BulkImport.importAccounts(wanted(names))
      const second = yield* BulkImport.importAccounts(wanted([...names, "u4"]))
      assert.deepStrictEqual(first.map((each) => each.username).sort(), names)
      assert.includeDeepMembers([...second], [...first])
      assert.strictEqual(second.length, 4)
      const numbers = second.map(({ no }) => no)
      assert.strictEqual(Math.max(...numbers) - Math.min(...numbers), 3, "the repeat used up no local numbers")
      yield* (yield* AccountStore).remove(first[0]!.id)
      const third = yield* BulkImport.importAccounts(wanted(names))
      assert.sameDeepMembers([...third], first.slice(1))
    }))

  it.effect("leaves a group alone, whose followers would be its members", () =>
    Effect.gen(function*() {
      const [id, other] = [Database.newId(), Database.newId()]
      yield* BulkImport.importAccounts([{ id, shard: 7, username: "club" }, { id: other, shard: 7, username: "free" }])
      yield* (yield* SqlClient.SqlClient)`INSERT INTO groups (account, private, joining) VALUES (${id}, true, 'open')`
      assert.deepStrictEqual(yield* BulkImport.unusableNames(["club", "free"]), [{
        username: "club",
        reason: "person"
      }])
    }))

  it.effect("creates thousands of edges at once within the time of one operation, in a database without statistics", () =>
    Effect.gen(function*() {
      const count = 5_000
      const names = Array.from({ length: count }, (_, i) => `crowd${i}`)
      const followers = yield* BulkImport.importAccounts(
        names.map((username) => ({ id: Database.newId() as AccountId, shard: 7, username }))
      )
      const [famous] = yield* Database.people(1)
      assert.strictEqual(
        yield* BulkImport.importEdges(followers.map(({ id }) => ({ follower: id, followee: famous!.id }))),
        count
      )
    }))

  it.effect("creates edges with all counters, also beside existing edges, and can be repeated", () =>
    Effect.gen(function*() {
      const accounts = yield* AccountStore
      const authors = yield* AuthorStore
      const [ann, bob, cleo] = yield* Database.people(3)
      yield* Database.follow(ann!, bob!)
      yield* Database.follow(cleo!, bob!)
      yield* Database.follow(cleo!, bob!, false)
      const edges = [[ann, bob], [cleo, bob], [ann, cleo], [ann, cleo], [bob, bob]].map(([follower, followee]) => ({
        follower: follower!.id,
        followee: followee!.id
      }))
      assert.strictEqual(yield* BulkImport.importEdges(edges), 2)
      assert.strictEqual(yield* BulkImport.importEdges(edges), 0)
      const rows = yield* accounts.byIds([ann!.id, bob!.id, cleo!.id])
      const counts = Object.fromEntries(rows.map((row) => [row.id, [row.following, row.followers]]))
      assert.deepStrictEqual(counts, { [`${ann!.id}`]: [2, 0], [`${bob!.id}`]: [0, 2], [`${cleo!.id}`]: [1, 1] })
      const row = yield* authors.load(bob!.id)
      const [set] = yield* authors.followersOf([bob!.id])
      assert.deepStrictEqual([row?.edgeSequence, set?.edgeSequence, set?.numbers.length], [4, 4, 2])
    }))

  it.effect("writes posts once, and adds them to home timelines and counters", () =>
    Effect.gen(function*() {
      const accounts = yield* AccountStore
      const timelines = yield* TimelineStore
      const [ann, bob] = yield* Database.people(2)
      yield* BulkImport.importEdges([{ follower: ann!.id, followee: bob!.id }])
      const posts = [1, 2, 3].map(() => ({
        id: Database.newId() as PostId,
        author: bob!.id,
        authorNo: bob!.no,
        text: "x"
      }))
      assert.strictEqual(yield* BulkImport.importPosts(posts.slice(0, 2)), 2)
      assert.strictEqual(yield* BulkImport.importPosts(posts), 1)
      const page = yield* timelines.homePage(ann!.id, { maxId: undefined, sinceId: 0n, minId: 0n, limit: 9 })
      assert.deepStrictEqual(page.map((entry) => entry.id), posts.map((post) => post.id).reverse())
      assert.strictEqual((yield* accounts.byIds([bob!.id]))[0]?.statuses, 3)
    }))

  it.effect("saves the progress of a file", () =>
    Effect.gen(function*() {
      assert.isUndefined(yield* BulkImport.importProgress("hash"))
      yield* BulkImport.saveImportProgress("hash", { nextLine: 10, finished: false })
      yield* BulkImport.saveImportProgress("hash", { nextLine: 20, finished: true })
      assert.deepStrictEqual(yield* BulkImport.importProgress("hash"), { nextLine: 20, finished: true })
    }))
})
