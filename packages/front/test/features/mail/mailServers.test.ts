/** Sends mails to a real SMTP server that behaves as those of operators do. */
import { assert, describe, it } from "@effect/vitest"
import * as Certificates from "@rookery/testkit/internal/Certificates"
import { Effect } from "effect"
import type { AddressInfo } from "node:net"
import { SMTPServer, type SMTPServerOptions, type SMTPServerSession } from "smtp-server"
import * as Smtp from "../../../src/features/mail/Smtp.ts"

/** It offers STARTTLS with a self-signed certificate for another name, as Debian's Postfix and Exim do. */
const serverWith = Effect.fnUntraced(function*(options: SMTPServerOptions = {}) {
  const { cert, key } = yield* Certificates.makeAuthority
  const sessions: Array<SMTPServerSession> = []
  const server = new SMTPServer({
    cert,
    key,
    authOptional: true,
    disableReverseLookup: true,
    onAuth: ({ password }, _, answer) => password === "p@ss" ? answer(null, { user: "ann" }) : answer(new Error("no")),
    onData: (data, session, answer) => {
      sessions.push({ ...session })
      data.resume().on("end", () => answer())
    },
    ...options
  })
  const port = yield* Effect.acquireRelease(
    Effect.callback<number>((resume) =>
      void server.listen(0, "127.0.0.1", () => resume(Effect.succeed((server.server.address() as AddressInfo).port)))
    ),
    () => Effect.callback<void>((resume) => server.close(() => resume(Effect.void)))
  )
  return { address: `127.0.0.1:${port}`, sessions }
})

const from = "no-reply@rookery.example"
const mail = { to: "ann@example.org", subject: "s", text: "t" }

const refusal = (answer: string) =>
  Object.assign(new Error(answer.slice(4)), { responseCode: Number(answer.slice(0, 3)) })

describe("a mail server on this machine", () => {
  it.live("gets mails although its certificate is self-signed, also if it wants TLS before a login", () =>
    Effect.scoped(Effect.gen(function*() {
      const [plain, secure] = [yield* serverWith(), yield* serverWith({ secure: true })]
      for (
        const smtpUrl of [`smtp://${plain.address}`, `smtp://ann:p%40ss@${plain.address}`, `smtps://${secure.address}`]
      ) {
        yield* Smtp.make({ smtpUrl, from })(mail)
      }
      const seen = [...plain.sessions, ...secure.sessions].map((session) => [session.secure, Boolean(session.user)])
      assert.deepStrictEqual(seen, [[true, false], [true, true], [true, false]])
    })))

  it.live("is greeted with the host of the public URL", () =>
    Effect.scoped(Effect.gen(function*() {
      const { address, sessions } = yield* serverWith()
      for (const host of ["rookery.example", "192.0.2.1", "[2001:db8::1]"]) {
        yield* Smtp.make({ smtpUrl: `smtp://${address}`, from, host })(mail)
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
      const send = Smtp.make({ smtpUrl: `smtp://${address}`, from })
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
    })))
})
