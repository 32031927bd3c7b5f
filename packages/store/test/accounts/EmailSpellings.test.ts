import { assert, it } from "@effect/vitest"
import { isSame, spellingsOf, storedFormOf } from "@rookery/domain/accounts/EmailSpellings"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { AccountStore } from "../../src/accounts/AccountStore.ts"
import { SignUpStore } from "../../src/signUp/SignUpStore.ts"
import { account, makeLayer } from "../Database.ts"

const [ascii, unicode] = ["ada@xn--bcher-kva.example", "ada@bücher.example"]

it("only the domain has two spellings", () => {
  for (const typed of [ascii, " Ada@BÜCHER.example", "ada@bu\u0308cher.example"]) {
    assert.deepStrictEqual(spellingsOf(typed), [ascii, unicode])
  }
  for (const text of ["bücher", "jürgen@example.org", "a@1.2.3", "ada@bücher.example/x", "ada@xn--.example"]) {
    assert.deepStrictEqual(spellingsOf(text), [text])
  }
  assert.isFalse(isSame("ada@straße.example", "ada@strasse.example"))
  assert.deepStrictEqual([unicode, ascii, "ada@bu\u0308cher.example"].map(storedFormOf), [unicode, ascii, ascii])
})

it.live("one account gets an address, and two that have it from an earlier release keep it", () =>
  Effect.gen(function*() {
    const [sql, accounts, { addresses }] = [yield* SqlClient.SqlClient, yield* AccountStore, yield* SignUpStore]
    const [one, two] = [yield* account(), yield* account()]
    const wish = { language: "en", needsConfirmation: false, tellsOldAddress: false }
    const change = ({ id }, email: string) => addresses.change({ ...wish, account: id, email })
    const race = yield* Effect.all([change(one, ascii), change(two, unicode)], { concurrency: 2 })
    assert.sameMembers(race, ["Done", "Taken"])
    for (const email of [ascii, unicode]) {
      const made = accounts.create({ id: 7n, shard: 1, username: "third", email, passwordHash: null, admin: false })
      assert.strictEqual(yield* made, "email")
    }

    yield* sql`UPDATE accounts SET email = CASE id WHEN ${one.id} THEN ${ascii} WHEN ${two.id} THEN ${unicode} END`
    assert.strictEqual(yield* change(two, ascii), "Done")
    const found = yield* Effect.forEach([ascii, unicode], accounts.credentials)
    assert.deepStrictEqual(found.map((row) => row?.id), [one.id, two.id])
  }).pipe(Effect.provide(makeLayer())))
