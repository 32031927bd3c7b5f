/** Reads the mails that arrive at a mail server with a real parser. */
import { assert, describe, it } from "@effect/vitest"
import { wordsIn } from "@rookery/domain/words/Words"
import { Effect } from "effect"
import PostalMime from "postal-mime"
import * as Smtp from "../../../src/features/mail/Smtp.ts"
import { nextMail, smtpSink } from "../../fixtures/SmtpSink.ts"

const sender = (settings: Smtp.MailSettings) => (mail: Smtp.Mail) => Smtp.attempt(settings, mail).run

const title = 'Tom & <Jerry> "鸦", x@y.z'

describe("a mail", () => {
  it.live("arrives as it was written, in every language", () =>
    Effect.scoped(Effect.gen(function*() {
      const { mails, url } = yield* smtpSink
      const from = { name: title, address: "no-reply@rookery.example" }
      const send = sender({ smtpUrl: url, from: { ...from, name: "The name at the start" } })
      const facts = {
        server: title,
        username: "ann",
        link: `https://rookery.example/reset-password?key=${"k".repeat(80)}`
      }
      const subjects = new Set<string>()
      for (const header of ["en", "de", "es", "ar-EG", "ja", "zh-CN"]) {
        for (const kind of ["recovery", "password-changed"] as const) {
          const texts = wordsIn(header).mails[kind]
          const [subject, body] = [texts.subject(facts), texts.body(facts)]
          yield* send({ to: "o'neil+x@example.org", subject, text: body, server: title })
          const { source, to } = yield* nextMail(mails)
          const mail = yield* Effect.promise(() => PostalMime.parse(Buffer.from(source, "latin1")))
          assert.deepStrictEqual([to, mail.to, mail.from], ["o'neil+x@example.org", [{ address: to, name: "" }], from])
          assert.deepStrictEqual([mail.subject, mail.text!.trim()], [subject, body])
          assert.include(body.split("\n"), facts.link)
          subjects.add(subject)
        }
      }
      assert.strictEqual(subjects.size, 12)
    })))

  it.live("comes from the configured sender, whose name may have a comma", () =>
    Effect.scoped(Effect.gen(function*() {
      const { mails, url } = yield* smtpSink
      for (const from of ["Birds, Inc. <hi@rookery.example>", '"Birds, Inc." <hi@rookery.example>']) {
        yield* sender({ smtpUrl: url, from })({ to: "ann@example.org", subject: "s", text: "t" })
        const { source } = yield* nextMail(mails)
        assert.deepStrictEqual((yield* Effect.promise(() => PostalMime.parse(source))).from, {
          name: "Birds, Inc.",
          address: "hi@rookery.example"
        })
      }
    })))

  it.live("comes from a sender that is set with stray signs", () =>
    Effect.scoped(Effect.gen(function*() {
      const { mails, url } = yield* smtpSink
      const address = "o'hi@rookery.example"
      for (const [name, ...forms] of [
        ["", '"%"', '%"', "%", "%,"],
        ["[Birds]", "[Birds] %"],
        ["Birds", "Birds %", "%(Birds)"],
        ["Birds [ ]", "Birds [%]"],
        ["Birds ' '", "Birds '%'"],
        ["Birds .", "Birds %."]
      ]) {
        for (const form of forms) {
          const from = form.replace("%", address)
          yield* sender({ smtpUrl: url, from })({ to: "ann@example.org", subject: "s", text: "t" })
          const { source } = yield* nextMail(mails)
          const mail = yield* Effect.promise(() => PostalMime.parse(source))
          assert.deepStrictEqual([mail.from?.name, mail.from?.address], [name, address], from)
        }
      }
    })))

  // nodemailer 11 refuses such senders, so with it an upgrade could stop all mail.
  it.live("comes from a sender whose address is malformed", () =>
    Effect.scoped(Effect.gen(function*() {
      const { mails, url } = yield* smtpSink
      for (
        const [from, header] of [
          ["B <a@example.org:3000>", "B <a@example.org:3000>"],
          [{ name: "B", address: "a@example.org:3000" }, "B <a@example.org:3000>"],
          ["B <mailto:a@example.org>", 'B <"mailto:a"@example.org>'],
          ['"B a@example.org"', '<"B a"@example.org>']
        ] as const
      ) {
        yield* sender({ smtpUrl: url, from })({ to: "ann@example.org", subject: "s", text: "t" })
        assert.include((yield* nextMail(mails)).source, `From: ${header}`)
      }
    })))

  it.live("is not sent to a stored address that names somebody else", () =>
    Effect.scoped(Effect.gen(function*() {
      const { mails, url } = yield* smtpSink
      const send = sender({ smtpUrl: url, from: "no-reply@rookery.example" })
      for (const to of ["x,victim@example.org", "x<victim@example.org>", "x:victim@example.org;"]) {
        assert.isTrue((yield* Effect.flip(send({ to, subject: "s", text: "t" }))).isFinal)
      }
      assert.isEmpty(mails)
    })))
})
