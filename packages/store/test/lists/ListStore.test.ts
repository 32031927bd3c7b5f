import { assert, layer } from "@effect/vitest"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Lists from "@rookery/domain/lists/Lists"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type AccountRow, AccountStore } from "../../src/accounts/AccountStore.ts"
import { int8s } from "../../src/db/Statement.ts"
import { type ListSettings, ListStore } from "../../src/lists/ListStore.ts"
import { OutboxStore } from "../../src/outbox/OutboxStore.ts"
import { FollowStore } from "../../src/relations/FollowStore.ts"
import { RelationStore } from "../../src/relations/RelationStore.ts"
import { TimelineStore } from "../../src/timelines/TimelineStore.ts"
import * as Database from "../Database.ts"

const { follow, people, post } = Database

const make = (owner: AccountRow, settings: Partial<ListSettings> = {}) =>
  Effect.gen(function*() {
    return (yield* (yield* ListStore).create(owner.id, {
      title: "Tea",
      repliesPolicy: "list",
      exclusive: false,
      ...settings
    }))!
  })

const idsOf = (accounts: ReadonlyArray<AccountRow>): ReadonlyArray<AccountId> => accounts.map((account) => account.id)

const newest = { maxId: undefined, sinceId: 0n, minId: 0n, limit: 20 }

/** Returns the authors in a window that is loaded now, and the accounts that it hides. */
const window = (reader: AccountRow) =>
  Effect.gen(function*() {
    const [rows] = yield* (yield* TimelineStore).loadWindows([{ reader: reader.id, since: 0n }], 100, 100)
    const authors = EntryBytes.entriesOf(rows!.entries).map((entry) => entry.authorNo)
    return { authors: new Set(authors), hidden: [...rows!.hidden], followVersion: rows!.followVersion }
  })

layer(Database.layer, { excludeTestServices: true })("ListStore", (it) => {
  it.effect("never has more members than the limit, however many requests add some at the same time", () =>
    Effect.gen(function*() {
      const lists = yield* ListStore
      const sql = yield* SqlClient.SqlClient
      const [ann, ...others] = yield* people(13)
      const { id } = yield* make(ann!)
      yield* sql`
        WITH made AS (
          INSERT INTO accounts (id, shard, username, username_key) SELECT 9000000 + n, 1, 'l' || n, 'l' || n FROM generate_series(1, ${
            Lists.membersMax - 6
          }::int) n RETURNING id, no
        )
        INSERT INTO list_members (list, account, account_no, owner, exclusive) SELECT ${id}, made.id, no, ${
          ann!.id
        }, false FROM made`
      const pairs = Array.from({ length: 6 }, (_, i) => others.slice(2 * i, 2 * i + 2))
      const results = yield* Effect.forEach(pairs, (pair) => lists.addMembers(ann!.id, id, idsOf(pair)), {
        concurrency: "unbounded"
      })
      assert.deepStrictEqual(results.filter((result) => result === "Full"), ["Full", "Full", "Full"])
      const page = yield* lists.members(id, { before: undefined, after: undefined, limit: 1_000 })
      assert.lengthOf(page.accounts, Lists.membersMax)
      // Another datacenter deleted two of them. Nobody sees them, so they must not take a place.
      yield* sql`UPDATE accounts SET gone = true, disabled_at = now() WHERE id IN (9000001, 9000002)`
      const left = pairs[results.indexOf("Full")]!
      assert.deepStrictEqual(yield* lists.addMembers(ann!.id, id, idsOf(left)), { outboxId: undefined })
      // Suspended members give way too, but only as many as needed.
      const suspend = (disabled: boolean) => sql`
        WITH named AS (UPDATE accounts SET disabled_at = CASE WHEN ${disabled} THEN now() END WHERE id = ANY(${
          int8s(page.accounts.slice(0, 3).map((one) => one.id))
        }) RETURNING id)
        UPDATE authors SET disabled = ${disabled} WHERE account IN (SELECT id FROM named)`
      yield* suspend(true)
      const last = pairs[results.lastIndexOf("Full")]!
      assert.deepStrictEqual(yield* lists.addMembers(ann!.id, id, idsOf(last)), { outboxId: undefined })
      yield* suspend(false)
      const after = yield* lists.members(id, { before: undefined, after: undefined, limit: 1_000 })
      assert.lengthOf(after.accounts, Lists.membersMax)
    }))

  it.effect("keeps members of exclusive lists out of the owner's window, whatever else changes between them", () =>
    Effect.gen(function*() {
      const lists = yield* ListStore
      const relations = yield* RelationStore
      const [ann, bob, eve] = yield* people(3)
      for (const other of [bob!, eve!]) yield* follow(ann!, other)
      for (const author of [ann!, bob!, eve!]) yield* post(author)
      const before = yield* window(ann!)
      const list = yield* make(ann!, { exclusive: true })
      const written = yield* lists.addMembers(ann!.id, list.id, idsOf([ann!, bob!]))
      if (typeof written !== "object") return assert.fail(String(written))
      const after = yield* window(ann!)
      assert.deepStrictEqual(after, {
        authors: new Set([ann!.no, eve!.no]),
        hidden: [bob!.no],
        followVersion: before.followVersion + 2
      })
      const [row] = yield* (yield* OutboxStore).claimByIds([written.outboxId!], 1_000)
      assert.deepInclude(row!.task._tag === "Relation" ? row!.task.windows[0]! : {}, {
        reader: ann!.id,
        followVersion: after.followVersion
      })
      const page = yield* (yield* TimelineStore).homePage(ann!.id, newest)
      assert.sameMembers(page.map((entry) => entry.authorNo), [ann!.no, eve!.no])

      // A window that unhides them after the end of a mute would get their posts back.
      for (const change of [{ _tag: "Mute", notifications: true, millis: 60_000 }, { _tag: "Unmute" }] as const) {
        const reader = yield* (yield* FollowStore).reader(ann!.id)
        const result = yield* relations.change({
          account: ann!.id,
          other: bob!.id,
          change,
          followVersion: reader!.followVersion,
          claimMillis: 1_000
        })
        if (result._tag !== "Changed") return assert.fail(result._tag)
        assert.deepInclude(result.windows[0], { hidden: true, hiddenMillis: null })
      }
      assert.isUndefined(
        (yield* lists.change(ann!.id, list.id, { title: "Coffee" }))!.outboxId,
        "a title does not concern the home timeline"
      )
      assert.isDefined((yield* lists.remove(ann!.id, list.id))!.outboxId)
      assert.deepStrictEqual((yield* window(ann!)).authors, before.authors)
    }))

  it.effect("reads pages in both directions, with the replies that the policy names", () =>
    Effect.gen(function*() {
      const lists = yield* ListStore
      const [ann, bob, eve, zoe] = yield* people(4)
      const list = yield* make(ann!)
      yield* lists.addMembers(ann!.id, list.id, idsOf([bob!, eve!]))
      yield* follow(ann!, zoe!)
      const [byEve, byZoe] = [yield* post(eve!), yield* post(zoe!)]
      const plain = yield* Effect.forEach(Array.from({ length: 5 }), (_, i) => post(i % 2 === 0 ? bob! : eve!))
      const toEve = yield* post(bob!, { replyTo: byEve.id })
      const toZoe = yield* post(bob!, { replyTo: byZoe.id })
      yield* post(bob!, { visibility: "direct" })
      const ids = [toEve, ...plain.toReversed(), byEve].map(({ id }) => id)
      assert.deepStrictEqual(yield* lists.page(list, newest), ids)
      assert.deepStrictEqual(yield* lists.page(list, { ...newest, maxId: ids[1], limit: 2 }), ids.slice(2, 4))
      assert.deepStrictEqual(yield* lists.page(list, { ...newest, minId: ids[4]!, limit: 2 }), ids.slice(2, 4))
      assert.deepStrictEqual(yield* lists.page({ ...list, repliesPolicy: "none" }, newest), ids.slice(1))
      const followed = { ...list, repliesPolicy: "followed" } as const
      const shownTo = { viewer: ann!.id, context: "home" } as const
      assert.deepStrictEqual((yield* lists.page(followed, { ...newest, shownTo })).slice(0, 2), [toZoe.id, ids[1]])
      yield* follow(ann!, zoe!, false)
      assert.deepStrictEqual((yield* lists.page(followed, { ...newest, shownTo }))[0], ids[1])
    }))

  it.effect("deletes lists and memberships with their account", () =>
    Effect.gen(function*() {
      const lists = yield* ListStore
      const [ann, bob] = yield* people(2)
      const [mine, theirs] = [yield* make(ann!), yield* make(bob!)]
      yield* lists.addMembers(ann!.id, mine.id, idsOf([bob!]))
      yield* lists.addMembers(bob!.id, theirs.id, idsOf([ann!]))
      yield* (yield* AccountStore).remove(ann!.id)
      assert.deepStrictEqual(yield* lists.withMembers([mine]), [])
      assert.deepStrictEqual((yield* lists.withMembers([theirs])).map(({ members }) => members.byteLength), [0])
    }))
})
