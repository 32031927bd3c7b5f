/** Sends mails to a real SMTP server that behaves as those of operators do. */
import { assert, describe, it } from "@effect/vitest"
import * as Certificates from "@rookery/testkit/Certificates"
import { Effect, Fiber, Queue } from "effect"
import { TestClock } from "effect/testing"
import type { SMTPServerOptions, SMTPServerSession } from "smtp-server"
import * as Delivery from "../../../src/features/mail/Delivery.ts"
import * as OwnersServer from "../../../src/features/mail/OwnersServer.ts"
import * as Smtp from "../../../src/features/mail/Smtp.ts"
import * as SmtpPool from "../../../src/features/mail/SmtpPool.ts"
import { refusal, startMailServer } from "../../fixtures/MailServer.ts"

/** It offers STARTTLS with a self-signed certificate for another name, as Debian's Postfix and Exim do. */
const serverWith = Effect.fnUntraced(function*(options: SMTPServerOptions = {}) {
  const { cert, key } = yield* Certificates.makeAuthority
  const sessions: Array<SMTPServerSession> = []
  const { port } = yield* startMailServer({
    cert,
    key,
    onAuth: ({ password }, _, answer) => password === "p@ss" ? answer(null, { user: "ann" }) : answer(new Error("no")),
    onData: (data, session, answer) => {
      sessions.push({ ...session })
      data.resume().on("end", () => answer())
    },
    ...options
  })
  return { address: `127.0.0.1:${port}`, sessions }
})

const sender = (settings: Smtp.MailSettings) => (mail: Smtp.Mail) => Smtp.attempt(settings, mail).run

const from = "no-reply@rookery.example"
const mail = { to: "ann@example.org", subject: "s", text: "t" }

describe("a mail server on this machine", () => {
  it.live("gets mails although its certificate is self-signed, also if it wants TLS before a login", () =>
    Effect.scoped(Effect.gen(function*() {
      const [plain, secure] = [yield* serverWith(), yield* serverWith({ secure: true })]
      for (
        const smtpUrl of [`smtp://${plain.address}`, `smtp://ann:p%40ss@${plain.address}`, `smtps://${secure.address}`]
      ) {
        yield* sender({ smtpUrl, from })(mail)
      }
      const seen = [...plain.sessions, ...secure.sessions].map((session) => [session.secure, Boolean(session.user)])
      assert.deepStrictEqual(seen, [[true, false], [true, true], [true, false]])
    })))

  it.live("is greeted with the host of the public URL", () =>
    Effect.scoped(Effect.gen(function*() {
      const { address, sessions } = yield* serverWith()
      for (const host of ["rookery.example", "192.0.2.1", "[2001:db8::1]"]) {
        yield* sender({ smtpUrl: `smtp://${address}`, from, host })(mail)
      }
      const names = sessions.map(({ hostNameAppearsAs }) => hostNameAppearsAs)
      assert.deepStrictEqual(names, ["rookery.example", "[192.0.2.1]", "[ipv6:2001:db8::1]"])
    })))

  it.live("can be checked without a mail", () =>
    Effect.scoped(Effect.gen(function*() {
      const { address, sessions } = yield* serverWith()
      yield* Smtp.rehearse({ smtpUrl: `smtp://ann:p%40ss@${address}`, from })
      assert.include(
        (yield* Effect.flip(Smtp.rehearse({ smtpUrl: `smtp://ann:wrong@${address}`, from }))).reason,
        "535"
      )
      assert.isEmpty(sessions)
    })))
})

describe("a refused mail", () => {
  it.live("is given up only if the recipient is the reason", () =>
    Effect.scoped(Effect.gen(function*() {
      let answers: { from?: string; to?: string } = {}
      const { address } = yield* serverWith({
        hideSTARTTLS: true,
        onMailFrom: (_, __, answer) => answer(answers.from === undefined ? null : refusal(answers.from)),
        onRcptTo: (_, __, answer) => answer(refusal(answers.to!))
      })
      const send = sender({ smtpUrl: `smtp://${address}`, from })
      const cases = [
        [{ from: "530 5.7.0 Authentication required" }, false],
        [{ from: "550 5.1.1 Unknown user" }, false],
        [{ to: "554 5.7.1 <ann@example.org>: Relay access denied" }, false],
        [{ to: "550 relay not permitted" }, false],
        [{ to: "550 5.1.0 <a@b>: Sender address rejected: User unknown" }, false],
        [{ to: "450 4.1.1 Recipient address rejected: User unknown" }, false],
        [{ to: "550 5.1.1 <ann@example.org>: Recipient address rejected" }, true],
        [{ to: "556 5.1.10 Domain does not accept mail" }, true],
        [{ to: "550 Unrouteable address" }, true]
      ] as const
      for (const [given, isFinal] of cases) {
        answers = given
        const failure = yield* Effect.flip(send(mail))
        assert.include(failure.reason, answers.from ?? answers.to)
        assert.strictEqual(failure.isFinal, isFinal, failure.reason)
      }

      // The queues log the reason.
      answers = { to: "550 5.1.1 <Ann@Example.org>: cannot find ann... (rfc822;ann@mx.example.org)" }
      const claim = { renew: Effect.void, settle: Effect.void }
      const { reason } = yield* Effect.flip(
        Delivery.send(yield* SmtpPool.make, { smtpUrl: `smtp://${address}`, from }, mail, claim)
      )
      assert.include(reason, "550 5.1.1 <[recipient]>: cannot find [recipient] (rfc822;[recipient])")
    })))
})

describe("the owner's mail server", () => {
  const settings = { publicUrl: "https://rookery.example", title: "Test", webhookNetworks: ["127.0.0.1"] }

  it("needs a mail port, or one from 1024", () => {
    const ports = [0, 22, 25, 80, 443, 465, 587, 1_023, 1_024, 2_525, 65_536]
    const allowed = ports.filter((port) => OwnersServer.problemOf(settings, { host: "127.0.0.1", port }) === undefined)
    assert.deepStrictEqual(allowed, [25, 465, 587, 1_024, 2_525])
  })

  it.live("must have a certificate for its name, wherever the name leads", () =>
    Effect.scoped(Effect.gen(function*() {
      const { address, sessions } = yield* serverWith()
      const named = { ...settings, outgoing: { resolve: async () => ["127.0.0.1"] } }
      const server = { port: Number(address.split(":")[1]), username: "ann", password: "p@ss", sender: from }
      const sendTo = (host: string) => sender(OwnersServer.settingsOf(named, { ...server, host }))(mail)
      assert.include((yield* Effect.flip(sendTo("mail.rookery.test"))).reason, "certificate")
      yield* sendTo("localhost")
      assert.deepStrictEqual(sessions.map(({ secure, user }) => [secure, user]), [[true, "ann"]])
    })))
})

it.live("a mail is not sent if the server closes the connection after its 354", () =>
  Effect.scoped(Effect.gen(function*() {
    const server = yield* startMailServer({ hideSTARTTLS: true, onData: () => queueMicrotask(() => server.hangUp()) })
    const failure = yield* Effect.flip(sender({ smtpUrl: server.url, from })(mail))
    assert.include(failure, { isFinal: false, mayHaveArrived: false })
  })))

describe("a mail whose final dot gets no answer yet", () => {
  const waiting = Effect.gen(function*() {
    const dots = yield* Queue.unbounded<(error?: Error) => void>()
    const { hangUp, url } = yield* startMailServer({
      hideSTARTTLS: true,
      onData: (data, _, answer) => void data.resume().on("end", () => Queue.offerUnsafe(dots, answer))
    })
    const row = { renewals: 0, isSettled: false }
    const claim = {
      renew: Effect.sync(() => void row.renewals++),
      settle: Effect.sync(() => void (row.isSettled = true))
    }
    const fiber = yield* Effect.forkChild(Delivery.send(yield* SmtpPool.make, { smtpUrl: url, from }, mail, claim))
    return { answer: yield* Queue.take(dots), fiber, hangUp, row }
  })

  it.effect("keeps its claim, and stays in the queue if it is then refused", () =>
    Effect.scoped(Effect.gen(function*() {
      const { answer, fiber, row } = yield* waiting
      yield* TestClock.adjust("10 minutes")
      assert.isAbove(row.renewals, 600_000 / Delivery.claimMillis)
      answer(refusal("451 4.3.0 Try again"))
      assert.include((yield* Effect.flip(Fiber.join(fiber))).reason, "451")
      assert.isFalse(row.isSettled)
    })))

  it.effect("stays in the queue if the server hangs up", () =>
    Effect.scoped(Effect.gen(function*() {
      const { fiber, hangUp, row } = yield* waiting
      hangUp()
      assert.include(yield* Effect.flip(Fiber.join(fiber)), { isFinal: false, mayHaveArrived: false })
      assert.isFalse(row.isSettled)
    })))

  it.effect.each(["the time is over", "the front stops"])(
    "is not sent again if %s",
    (end) =>
      Effect.scoped(Effect.gen(function*() {
        const { fiber, row } = yield* waiting
        if (end === "the time is over") yield* TestClock.adjust("31 minutes")
        yield* end === "the front stops" ? Fiber.interrupt(fiber) : Fiber.join(fiber)
        assert.isTrue(row.isSettled)
      }))
  )
})
