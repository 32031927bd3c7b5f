/** Each outlet stands for a front. They share a real database and a real SMTP server. */
import { assert, it } from "@effect/vitest"
import { MailStore, sweepMails } from "@rookery/store/mail/MailStore"
import { Effect, Logger } from "effect"
import { SqlClient } from "effect/sql"
import { TestClock } from "effect/testing"
import * as Outlet from "../../../src/features/mail/Outlet.ts"
import { withFront } from "../../fixtures/FrontFixture.ts"
import { startProvider } from "../../fixtures/MailProvider.ts"

const start = Effect.gen(function*() {
  const [provider, mails, sql] = [yield* startProvider(), yield* MailStore, yield* SqlClient.SqlClient]
  const startFront = (server = provider.mail) =>
    Effect.map(Outlet.make(mails), (outlet) => {
      const admit = outlet.admit(server, "accounts", 2, (limit, urgencies) => mails.claim(limit, 120_000, urgencies))
      const deliver = ({ id, kind }, send: Outlet.Send) =>
        send(
          { to: `${kind}@example.org`, subject: "s", text: "t" },
          { renew: Effect.void, settle: mails.complete(id) }
        )
          .pipe(Effect.catch(() => mails.retry(id, 0)))
      /** Returns how many mails the front has tried. */
      const round = Effect.flatMap(
        admit,
        (all) => Effect.as(Effect.forEach(all, ({ use }) => use(deliver)), all.length)
      )
      return { admit, round }
    })
  const queue = (...kinds: Array<string>) =>
    Effect.forEach(kinds, (kind) => sql`INSERT INTO mails (kind, login, language) VALUES (${kind}, '', 'en')`)
  const pass = (seconds: number) => sql`
      UPDATE cluster_settings SET value = jsonb_set(
        value::jsonb, '{until}', to_jsonb((value::jsonb ->> 'until')::bigint - ${seconds * 1_000}::int))::text
      WHERE name LIKE 'mailPause:%'`
  return { ...provider, pass, queue, sql, startFront }
})

it.live("a pause outlasts a restart and a crash in its trial, and then mails go one by one, by urgency", () =>
  withFront(() =>
    Effect.scoped(Effect.gen(function*() {
      const { got, pass, queue, rules, sql, startFront } = yield* start
      rules.login = () => "454 4.7.0 Too many login attempts"
      yield* queue("invitation", "approved")
      assert.strictEqual(yield* Effect.scoped(Effect.flatMap(startFront(), ({ round }) => round)), 2)
      rules.login = undefined

      const [crashing, front] = [yield* startFront(), yield* startFront()]
      assert.strictEqual(yield* front.round, 0)
      yield* pass(31)
      assert.lengthOf(yield* crashing.admit, 1)
      assert.strictEqual(yield* front.round, 0)
      yield* pass(121)
      yield* sql`UPDATE mails SET attempt_at = now()`
      yield* queue("recovery")
      assert.deepStrictEqual(yield* Effect.replicateEffect(front.round, 4), [1, 1, 1, 0])
      assert.deepStrictEqual(got, ["recovery", "approved", "invitation"].map((kind) => `${kind}@example.org`))

      yield* pass(601)
      yield* queue("approved", "rejected")
      assert.strictEqual(yield* front.round, 2)
    }))
  ))

it.live("a claim that fails leaves the trial to the next round", () =>
  withFront(() =>
    Effect.scoped(Effect.gen(function*() {
      const { mail, pass, queue, rules, startFront } = yield* start
      rules.login = () => "454 4.7.0 Too many login attempts"
      yield* queue("approved")
      const front = yield* startFront()
      yield* front.round
      rules.login = undefined
      yield* pass(31)
      const failing = yield* Outlet.make(yield* MailStore)
      assert.strictEqual(yield* Effect.flip(failing.admit(mail, "accounts", 2, () => Effect.fail("away"))), "away")
      assert.strictEqual(yield* front.round, 1)
    }))
  ))

it.live("a front that cannot reach the server pauses alone", () =>
  withFront(() =>
    Effect.scoped(Effect.gen(function*() {
      const { got, mail, queue, startFront } = yield* start
      let isCutOff = true
      const allowedAddresses = async () => isCutOff ? Promise.reject(new Error("no route")) : ["127.0.0.1"]
      const [cutOff, other] = [yield* startFront({ ...mail, allowedAddresses }), yield* startFront()]
      yield* queue(...Array(5).fill("approved"))
      assert.deepStrictEqual(yield* Effect.all([cutOff.round, cutOff.round, other.round]), [2, 0, 2])
      yield* TestClock.adjust("31 seconds")
      assert.deepStrictEqual(yield* Effect.all([cutOff.round, cutOff.round]), [1, 0])
      isCutOff = false
      yield* TestClock.adjust("31 seconds")
      assert.deepStrictEqual(yield* Effect.all([cutOff.round, cutOff.round]), [1, 2])
      assert.lengthOf(got, 5)
    })).pipe(Effect.provide(TestClock.layer()))
  ))

it.live("a pause stores only 16 bits about the password, and the sweep logs the mails that the pause outlasts", () =>
  withFront(() =>
    Effect.scoped(Effect.gen(function*() {
      const { queue, rules, sql, startFront } = yield* start
      rules.login = () => "535 5.7.8 Username and Password not accepted."
      yield* queue("approved", "approved", "sanction")
      yield* (yield* startFront()).round
      yield* sql`UPDATE mails SET created_at = now() - interval '25 hours'`
      const lines: Array<unknown> = []
      const logger = Logger.map(Logger.formatStructured, ({ annotations: { count, kind }, message }) => {
        lines.push([message, kind, count])
      })
      assert.strictEqual(yield* Effect.provide(sweepMails(sql, 10), Logger.layer([logger])), 3)
      const lost = "a mail could not be sent, and nobody will try again"
      assert.sameDeepMembers(lines, [[lost, "approved", 2], [lost, "sanction", 1]])
      const [pause] = yield* sql<{ name: string }>`SELECT name FROM cluster_settings WHERE name LIKE 'mailPause:%'`
      assert.match(pause.name, /^mailPause:[0-9a-f]{4}$/)
    }))
  ))

it.live("urgent mails are tried during a pause of 0.10, ten seconds apart, and do not prolong it", () =>
  withFront(() =>
    Effect.scoped(Effect.gen(function*() {
      const { got, queue, rules, sql, startFront } = yield* start
      rules.sender = () => "550 Sender has exceeded hour limit"
      yield* queue("approved")
      const front = yield* startFront()
      yield* front.round
      const stored = sql`SELECT value FROM cluster_settings WHERE name LIKE 'mailPause:%'`
      yield* sql`UPDATE cluster_settings SET value = value::jsonb || '{"suspects": ["a1b2c3"]}' WHERE name LIKE 'mailPause:%'`
      const before = yield* stored
      yield* queue("recovery", "confirm-address")
      assert.deepStrictEqual(yield* Effect.all([front.round, front.round]), [1, 0])
      assert.deepStrictEqual(yield* stored, before)
      rules.sender = undefined
      yield* TestClock.adjust("10 seconds")
      assert.deepStrictEqual(yield* Effect.replicateEffect(front.round, 4), [1, 1, 1, 0])
      assert.deepStrictEqual(got, ["confirm-address", "recovery", "approved"].map((kind) => `${kind}@example.org`))
    })).pipe(Effect.provide(TestClock.layer()))
  ))
