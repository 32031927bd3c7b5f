/** The owner sets up mail while the server runs. Every mail server here is the test's own, on loopback. */
import { assert, it } from "@effect/vitest"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { eventually, withFront, withFronts } from "../../fixtures/FrontFixture.ts"
import { refusal, startMailServer } from "../../fixtures/MailServer.ts"
import { makeApply, makeOwner, password, verify } from "../../fixtures/SignUps.ts"
import { smtpSink } from "../../fixtures/SmtpSink.ts"

const path = "/api/x/admin/mail"
const sender = "office@school.example"
const secret = " p%40ss:/@ö "
const onLoopback = { settings: { webhookNetworks: ["127.0.0.1"] } }

it.live(
  "mail works at every front from the moment that it is set up, and its password stays secret",
  () =>
    withFronts(2, ([client, other]) =>
      Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const got: Array<string> = []
        const { port } = yield* startMailServer({
          authOptional: false,
          onAuth: (login, _, answer) =>
            login.password === secret
              ? answer(null, { user: "u" })
              : answer(refusal(`535 5.7.8 ${login.password} is wrong`)),
          onData: (data, { envelope }, answer) =>
            void data.resume().on("end", () => {
              got.push(`${envelope.mailFrom.address} ${envelope.rcptTo[0].address}`)
              answer(null, "2.0.0 queued as 4711")
            })
        })
        const [{ as, token }, ann] = [yield* makeOwner(client!, sql), yield* client!.signUp("ann")]
        const hasMail = Effect.map(other!.ok("GET", "/api/x/admin/checklist", { token }), ({ done }) => done.mail)
        const test = Effect.map(as("POST", `${path}/test`), ({ body }) => body)
        const none = { fixed_by: null, server: null, confirms_addresses: false }
        assert.deepStrictEqual([(yield* as("GET", path)).body, yield* hasMail], [none, false])
        assert.include((yield* test).error, "Set up a mail server first")

        const server = { host: "127.0.0.1", port, username: "office@school", sender }
        for (
          const [change, cause] of [
            [{ host: `127.0.0.1:${port}` }, "host must"],
            [{ host: "" }, "host must"],
            [{ sender: `School <${sender}>` }, "sender must"],
            [{ username: "", password: secret }, "needs a username"],
            [{ password: "rookery-encrypted:1" }, "must not begin"]
          ] as const
        ) assert.include((yield* as("PUT", path, { ...server, ...change })).body.error, cause)
        assert.deepStrictEqual((yield* as("GET", path)).body, none)

        yield* as("PUT", path, { ...server, password: "mistyped" })
        const to = "olga@rookery.example"
        assert.deepStrictEqual(yield* test, { to, result: "refused", answer: "535 5.7.8 *** is wrong" })
        yield* as("PUT", path, { ...server, password: secret })
        const saved = { fixed_by: null, server: { ...server, has_password: true }, confirms_addresses: true }
        assert.deepStrictEqual((yield* as("PUT", path, server)).body, saved)
        assert.deepStrictEqual(yield* test, { to, result: "accepted", answer: "250 2.0.0 queued as 4711" })

        // The other front may still have the mistyped password, and shows only whether it has a server at all.
        yield* eventually(hasMail, Boolean)
        yield* as("DELETE", path)
        yield* eventually(hasMail, (has) => !has)
        yield* as("PUT", path, { ...server, password: secret })
        yield* eventually(hasMail, Boolean)
        const bob = (yield* (yield* makeApply(other!))("bob")).body.access_token
        assert.deepStrictEqual(
          [(yield* verify(other!, bob)).status, (yield* verify(other!, ann.token)).status],
          [403, 200]
        )
        assert.isNull((yield* other!.ok("GET", "/api/x/email_preferences", ann)).obstacle)
        yield* other!.ok("POST", "/api/x/account/password", {
          ...ann,
          json: { password, new_password: "a better horse" }
        })
        yield* eventually(Effect.succeed(got), ({ length }) => length === 3)
        assert.sameMembers(got, ["olga", "bob", "ann"].map((name) => `${sender} ${name}@rookery.example`))

        assert.isFalse((yield* as("PUT", path, { ...server, host: "LocalHost." })).body.server.has_password)
        assert.deepStrictEqual(yield* sql`SELECT host, password FROM mail_server`, [{
          host: "localhost",
          password: ""
        }])
        assert.deepStrictEqual((yield* as("DELETE", path)).body, none)
        yield* eventually(hasMail, (has) => !has)
        const log = (yield* as("GET", "/api/x/admin/log")).text
        assert.include(log, `mail = localhost:${port}`)
        assert.notMatch(log, /mistyped|p%40ss/)
      }), onLoopback),
  90_000
)

it.live(
  "a host without a public address is refused when it is saved, or at each connection",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        let connections = 0
        const { port } = yield* startMailServer({ onConnect: (_, answer) => answer(void connections++) })
        const sql = yield* SqlClient.SqlClient
        const { as } = yield* makeOwner(client, sql)
        for (const host of ["127.0.0.1", "localhost", "0x7f.1", "2130706433", "[::ffff:127.0.0.1]"]) {
          assert.include((yield* as("PUT", path, { host, port, sender })).body.error, "no public address", host)
        }
        assert.strictEqual((yield* as("PUT", path, { host: "mail.rookery.test", port, sender })).status, 200)
        const { answer, result } = (yield* as("POST", `${path}/test`)).body
        assert.deepStrictEqual([result, answer.includes("WEBHOOK_ALLOWED_NETWORKS")], ["failed", true])
        // A mail from the queue is put off for 30 s.
        yield* (yield* makeApply(client))("bob")
        yield* eventually(
          sql`SELECT FROM mails WHERE attempt_at BETWEEN now() + interval '1 second' AND now() + interval '30 seconds'`,
          (rows) => rows.length === 1
        )
        assert.strictEqual(connections, 0)
      }), { settings: { outgoing: { resolve: async () => ["127.0.0.1"] } } }),
  90_000
)

it.live(
  "SMTP_URL wins, and may name any address",
  () =>
    Effect.scoped(Effect.flatMap(smtpSink, ({ mails, url }) =>
      withFront((client) =>
        Effect.gen(function*() {
          const sql = yield* SqlClient.SqlClient
          const { as } = yield* makeOwner(client, sql)
          const { port } = yield* startMailServer({})
          assert.include((yield* as("PUT", path, { host: "127.0.0.1", port, sender })).body.error, "SMTP_URL")
          yield* sql`INSERT INTO mail_server VALUES (true, '127.0.0.1', ${port}, '', '', ${sender})`
          assert.strictEqual((yield* as("GET", path)).body.fixed_by, "SMTP_URL")
          assert.strictEqual((yield* as("POST", `${path}/test`)).body.answer, "250 taken")
          assert.deepStrictEqual(mails.map(({ subject }) => subject), ["Test email from Test"])
        }), { settings: { mail: { smtpUrl: url, from: sender } } }))),
  90_000
)

it.live(
  "mails that wait 20 s for the answer to their final dot come once, and hold up no other",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const [got, held]: [Array<string>, Array<() => void>] = [[], []]
        const { port } = yield* startMailServer({
          hideSTARTTLS: true,
          socketTimeout: 180_000,
          onData: (data, { envelope }, answer) =>
            void data.resume().on("end", () => {
              got.push(envelope.rcptTo[0].address)
              if (got.at(-1) === "ann@rookery.example") answer()
              else held.push(answer)
            })
        })
        const { as } = yield* makeOwner(client, sql)
        yield* client.signUp("ann")
        yield* as("PUT", path, { host: "127.0.0.1", port, sender })
        yield* sql`
        INSERT INTO mails (kind, login, language, recipient)
        SELECT 'approved', 'slow', 'en', n || '@rookery.example' FROM generate_series(1, 6) n`
        yield* eventually(Effect.succeed(held), ({ length }) => length === 6)
        const browser = makeBrowser(client.base)
        yield* browser.submit(yield* browser.visit("/forgot-password"), { username: "ann" })
        yield* eventually(sql`SELECT FROM mails`, (rows) => got.length === 7 && rows.length === 6)

        const [{ body }] = yield* Effect.all([as("POST", `${path}/test`), Effect.sleep("20 seconds")], {
          concurrency: 2
        })
        assert.include(body, { result: "unanswered", answer: "No answer within 12 s" })
        assert.lengthOf(yield* sql`SELECT FROM mails WHERE attempt_at > now() + interval '30 seconds'`, 6)
        for (const answer of held) answer()
        yield* eventually(sql`SELECT FROM mails`, (rows) => rows.length === 0)
        assert.lengthOf(got, 8)
      }), onLoopback),
  150_000
)
