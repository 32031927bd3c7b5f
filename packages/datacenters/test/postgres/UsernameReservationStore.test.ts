/** Each name belongs to only one account, even after crashes between the steps. Clocks never decide who gets it. */
import { assert, layer } from "@effect/vitest"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { AccountStore, type NewAccount } from "@rookery/store/accounts/AccountStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { UsernameReservation } from "../../src/identity/UsernameReservationStore.ts"
import * as UsernameReservationStore from "../../src/identity/UsernameReservationStore.ts"
import * as Database from "./Database.ts"

const minute = 60_000

const reservationOf = (key: string, datacenter = 0): UsernameReservation => ({
  key,
  account: Database.newId() as AccountId,
  datacenter
})

const accountOf = (reservation: UsernameReservation, email: string | null = null): NewAccount => ({
  id: reservation.account,
  shard: 1,
  username: reservation.key,
  email,
  passwordHash: null,
  admin: false
})

layer(Database.makeLayer(), { excludeTestServices: true })("UsernameReservationStore", (it) => {
  it.effect("reserves a name for only one of many concurrent requests", () =>
    Effect.gen(function*() {
      const store = yield* UsernameReservationStore.make
      const wanting = Array.from({ length: 8 }, (_, datacenter) => reservationOf("wanted", datacenter))
      const answers = yield* Effect.forEach(
        wanting,
        (reservation) => Effect.map(store.reserve([reservation], minute), ([answer]) => answer!),
        { concurrency: "unbounded" }
      )
      assert.deepStrictEqual(answers.map(({ _tag }) => _tag).sort(), [
        "Reserved",
        ...Array.from({ length: 7 }, () => "Taken")
      ])
      const winner = wanting[answers.findIndex(({ _tag }) => _tag === "Reserved")]!
      assert.deepStrictEqual(yield* store.reserve([winner], minute), [{ _tag: "Reserved" }])
    }))

  it.effect("keeps confirmed names, and frees names only for the account that has them", () =>
    Effect.gen(function*() {
      const store = yield* UsernameReservationStore.make
      const one: UsernameReservation = { ...reservationOf("held"), account: (yield* Database.account("renamed")).id }
      const other = reservationOf("held", 1)
      yield* store.reserve([one], -minute)
      assert.deepStrictEqual(yield* store.reserve([other], minute), [{ _tag: "Overdue", by: one }])
      yield* store.confirm([one])
      assert.deepStrictEqual(yield* store.reserve([other], minute), [{ _tag: "Taken" }])
      yield* store.release([other])
      assert.deepStrictEqual(yield* store.reserve([other], minute), [{ _tag: "Taken" }])
      yield* store.release([one])
      assert.deepStrictEqual(yield* store.reserve([other], minute), [{ _tag: "Reserved" }])
    }))

  it.effect("reports an unknown holder as overdue, so that the caller asks its datacenter", () =>
    Effect.gen(function*() {
      const store = yield* UsernameReservationStore.make
      const [gone, other] = [reservationOf("gone", 2), reservationOf("gone", 1)]
      yield* store.reserve([gone], minute)
      assert.deepStrictEqual(yield* store.reserve([other], minute), [{ _tag: "Taken" }])
      yield* store.confirm([gone])
      assert.deepStrictEqual(yield* store.reserve([other], minute), [{ _tag: "Overdue", by: gone }])
    }))

  it.effect("gives quorum peers the former names too, which must outlast their account", () =>
    Effect.gen(function*() {
      const [{ peers }, accounts] = [yield* UsernameReservationStore.make, yield* AccountStore]
      const { id } = yield* Database.account("earlier")
      yield* accounts.rename({ account: id, username: "later", redirects: false, audit: { by: null, reason: "" } })
      assert.deepInclude(yield* peers.holders("retired", null), { key: "earlier", account: id, place: "earlier" })
    }))

  it.effect("counts a former name as known only if a mention of it would reach somebody", () =>
    Effect.gen(function*() {
      const [sql, accounts, { id }] = [yield* SqlClient.SqlClient, yield* AccountStore, yield* Database.account("now")]
      // The account may have returned to the second name. The account of the third has not arrived.
      yield* sql`
        INSERT INTO former_usernames (account, username, username_key, redirects)
        VALUES (${id}, 'one', 'one', true), (${id}, 'two', 'two', false), (${Database.newId()}, 'three', 'three', true)`
      assert.sameMembers([...yield* accounts.unknownUsernames(["one", "two", "three"])], ["two", "three"])
    }))

  it.effect("refuses the name of a known account, reserved or not", () =>
    Effect.gen(function*() {
      const store = yield* UsernameReservationStore.make
      yield* Database.account("Known")
      assert.deepStrictEqual(yield* store.reserve([reservationOf("known")], minute), [{ _tag: "Taken" }])
    }))

  it.effect("never creates an account after its creation was abandoned", () =>
    Effect.gen(function*() {
      const store = yield* UsernameReservationStore.make
      const reservation = reservationOf("given_up")
      assert.deepStrictEqual(yield* store.beginCreation([{ id: reservation.account, username: "Given_Up" }]), [
        "given_up"
      ])
      assert.deepStrictEqual(yield* store.existsOrAbandon([reservation]), [false])
      assert.strictEqual(yield* store.create(accountOf(reservation)), "Abandoned")
      assert.isUndefined(yield* (yield* AccountStore).byUsername("given_up"))
    }))

  it.effect("finds a created account and does not abandon it", () =>
    Effect.gen(function*() {
      const store = yield* UsernameReservationStore.make
      const reservation = reservationOf("created")
      yield* store.beginCreation([{ id: reservation.account, username: "created" }])
      const made = yield* store.create(accountOf(reservation))
      assert.strictEqual(typeof made === "string" ? made : made.id, reservation.account)
      assert.deepStrictEqual(yield* store.existsOrAbandon([reservation]), [true])
      assert.strictEqual(yield* store.create(accountOf(reservation)), "Abandoned", "it is created once")
    }))

  it.effect("can abandon an account whose e-mail address is taken", () =>
    Effect.gen(function*() {
      const store = yield* UsernameReservationStore.make
      const [one, other] = [reservationOf("first"), reservationOf("second")]
      for (const reservation of [one, other]) {
        yield* store.beginCreation([{ id: reservation.account, username: reservation.key }])
      }
      yield* store.create(accountOf(one, "same@example.org"))
      assert.strictEqual(yield* store.create(accountOf(other, "same@example.org")), "email")
      assert.deepStrictEqual(yield* store.existsOrAbandon([other]), [false])
      assert.strictEqual(yield* store.create(accountOf(other)), "Abandoned")
    }))

  it.effect("either creates or abandons an account when both happen at the same time, and reports the same result", () =>
    Effect.gen(function*() {
      const store = yield* UsernameReservationStore.make
      for (let round = 0; round < 20; round++) {
        const reservation = reservationOf(`race_${round}`)
        yield* store.beginCreation([{ id: reservation.account, username: reservation.key }])
        const [made, [exists]] = yield* Effect.all(
          [store.create(accountOf(reservation)), store.existsOrAbandon([reservation])],
          { concurrency: "unbounded" }
        )
        assert.strictEqual(exists, made !== "Abandoned", `round ${round}`)
      }
    }))
})
