/** Mails that share connections to a real SMTP server, which ends them at any point. */
import { assert, describe, it } from "@effect/vitest"
import { Effect, Fiber } from "effect"
import { TestClock } from "effect/testing"
import { setTimeout } from "node:timers/promises"
import * as OwnersServer from "../../../src/features/mail/OwnersServer.ts"
import * as Smtp from "../../../src/features/mail/Smtp.ts"
import * as SmtpPool from "../../../src/features/mail/SmtpPool.ts"
import { eventually } from "../../fixtures/FrontFixture.ts"
import { startProvider } from "../../fixtures/MailProvider.ts"

const at = (...names: Array<string>) => names.map((name) => `${name}@example.org`)

const start = Effect.gen(function*() {
  const [provider, pool] = [yield* startProvider(), yield* SmtpPool.make]
  const sendTo = (to: string, settings: Smtp.MailSettings = provider.mail) =>
    Effect.suspend(() => Smtp.attemptWith(pool, settings, { to, subject: "s", text: "t" }).run)
  return { ...provider, sendTo, send: (name: string, settings?) => sendTo(`${name}@example.org`, settings) }
})

describe("a connection", () => {
  it.live("carries many mails, also after refusals, and ends with its pool", () =>
    Effect.gen(function*() {
      const { got, mail, rules, seen } = yield* startProvider()
      rules.recipient = (to) => to.startsWith("gone") ? "550 5.1.1 No such user" : undefined
      rules.mail = (to) => to.startsWith("spam") ? "554 5.7.1 Rejected" : undefined
      yield* Effect.scoped(Effect.gen(function*() {
        const pool = yield* SmtpPool.make
        for (const to of at("ann", "gone", "bob", "spam", "gone", "spam", "gone", "cat")) {
          yield* Effect.exit(Smtp.attemptWith(pool, mail, { to, subject: "s", text: "t" }).run)
        }
      }))
      assert.deepStrictEqual(got, at("ann", "bob", "cat"))
      // While the library resets a connection after a refusal, the next mail takes another one.
      assert.isAtMost(seen.logins, 2)
      yield* eventually(Effect.succeed(seen), ({ open }) => open === 0)
    }))

  it.live("is replaced if the server has closed it while idle, or limits its mails", () =>
    Effect.gen(function*() {
      const { got, hangUp, rules, seen, send } = yield* start
      yield* send("ann")
      hangUp()
      yield* send("bob")
      hangUp()
      yield* eventually(Effect.succeed(seen), ({ open }) => open === 0)
      yield* send("cat")
      for (const [name, code] of [["dan", 421], ["eve", 451]]) {
        rules.sender = (before) => before > 0 ? `${code} 4.7.0 Too many messages in this session` : undefined
        yield* send(name)
      }
      assert.deepStrictEqual([got, seen.logins], [at("ann", "bob", "cat", "dan", "eve"), 5])
    }))

  it.effect("is replaced if it has fallen silent", () =>
    Effect.gen(function*() {
      const { fallSilent, got, send } = yield* start
      yield* send("ann")
      fallSilent()
      const sending = yield* Effect.forkChild(send("bob"))
      for (let seconds = 0; got.length < 2 && seconds < 500; seconds++) {
        yield* Effect.promise(() => setTimeout(10))
        yield* TestClock.adjust("1 second")
      }
      assert.deepStrictEqual(got, at("ann", "bob"))
      yield* Fiber.join(sending)
    }))

  it.live("that ends within a mail leaves the next attempt to the queue, once the server may have the mail", () =>
    Effect.gen(function*() {
      const { got, hangUp, rules, seen, send } = yield* start
      yield* send("ann")
      rules.recipient = () => {
        rules.recipient = undefined
        hangUp()
      }
      yield* send("bob")
      assert.deepStrictEqual(got, at("ann", "bob"))

      rules.mail = () => {
        hangUp()
      }
      const failure = yield* Effect.flip(send("cat"))
      assert.deepStrictEqual([failure.isFinal, failure.step], [false, undefined])
      assert.deepStrictEqual([got, seen.logins], [at("ann", "bob", "cat"), 2])
    }))

  it.live("serves no other settings, and is opened only to an allowed address", () =>
    Effect.gen(function*() {
      const { got, mail, port, rules, seen, send } = yield* start
      const server = { host: "127.0.0.1", port, username: "office", password: "secret", sender: mail.from }
      const owners = (webhookNetworks: Array<string>, password = "secret") =>
        OwnersServer.settingsOf(
          { publicUrl: "https://rookery.example", title: "T", webhookNetworks },
          { ...server, password }
        )
      yield* send("ann", { ...mail, host: "rookery.example" })
      assert.include((yield* Effect.flip(send("bob", owners([])))).reason, "no public address")
      for (const name of ["cat", "dan"]) yield* send(name, owners(["127.0.0.1"]))
      assert.strictEqual(seen.connections, 2)
      rules.login = () => "535 5.7.8 Wrong"
      assert.include((yield* Effect.flip(send("eve", owners(["127.0.0.1"], "another")))).reason, "535")
      assert.deepStrictEqual(got, at("ann", "cat", "dan"))
      yield* eventually(Effect.succeed(seen), ({ open }) => open === 0)
    }))
})

it.live("a refusal names its step, unless its code blames the address", () =>
  Effect.gen(function*() {
    const { mail, rules, sendTo } = yield* start
    const cases = [
      ["connection", "421 4.7.0 Try again later, closing connection.", "session"],
      ["connection", "554 5.7.1 Client host rejected", "session"],
      ["login", "454 4.7.0 Too many login attempts, please try again later.", "session"],
      ["login", "550 5.7.30 Basic authentication is not supported for Client Submission.", "session"],
      ["sender", "450 4.7.1 Error: too much mail from 192.0.2.1", "session"],
      ["recipient", "450 4.2.1 Peak SMTP relay limit exceeded for customer.", "recipient"],
      ["recipient", "421 4.4.5 Server busy, try again later.", "recipient"],
      ["mail", "550 5.4.5 Daily SMTP relay limit exceeded for user.", "message"],
      ["mail", "421 4.7.0 Try again later", "message"],
      ["mail", "432 4.3.2 Concurrent connections limit exceeded.", "message"],
      ["mail", "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException", "message"],
      ["mail", "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException", "message"],
      ["mail", "550 5.1.1 No such user", "message"],
      ["recipient", "550 5.1.1 No such user", undefined],
      ["recipient", "452 4.2.2 The email account that you tried to reach is over quota.", undefined],
      ["recipient", "450 4.1.1 Recipient address rejected: unverified address: host said: 450 rate limit", undefined],
      ["recipient", "450 4.1.2 <Throttle@ratelimit.example>: Domain ratelimit.example not found", undefined]
    ] as const
    for (const [n, [rule, answer, step]] of cases.entries()) {
      rules[rule] = () => answer
      // Another greeting, for a new connection.
      const failure = yield* Effect.flip(sendTo("throttle@ratelimit.example", { ...mail, host: `front${n}.example` }))
      assert.deepStrictEqual([failure.response, failure.step], [answer, step])
      rules[rule] = undefined
    }
  }), 60_000)
