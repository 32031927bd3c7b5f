/** The doctor on the mail server that the owner has set up. */
import { assert, inject, it } from "@effect/vitest"
import { migrate } from "@rookery/store/db/Migrate"
import * as MailServerRows from "@rookery/store/mail/MailServerRows"
import * as Keyring from "@rookery/store/secrets/Keyring"
import * as Rotation from "@rookery/store/secrets/Rotation"
import * as Secrets from "@rookery/store/secrets/Secrets"
import { smtpSink } from "@rookery/testkit/servers/SmtpSink"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { randomBytes } from "node:crypto"
import { onDatabase } from "../releases/OnDatabase.ts"
import { examine } from "./Examine.ts"

const key = randomBytes(32).toString("base64")

it.live("finds it in the database, and keeps to the rule for addresses", () =>
  Effect.gen(function*() {
    const url = yield* TestDatabase.make({
      serverUrl: inject("postgresUrl"),
      template: "empty",
      migrate: () => Effect.void
    })
    yield* onDatabase(url)(migrate)
    const lineFor = (env: object) =>
      Effect.map(
        examine({ DATABASE_URL: url, ENCRYPTION_KEY: key, ...env }, { millisMax: 60_000 }),
        ({ line }) => line("Mail connection")
      )
    assert.match(yield* lineFor({}), /^skipped .*neither Administration > Email nor SMTP_URL/)

    const port = Number(new URL((yield* smtpSink).url).port)
    const server = { host: "127.0.0.1", port, username: "ann", password: "hunter22", sender: "a@rookery.example" }
    yield* onDatabase(url)(Effect.gen(function*() {
      const [sql, keyring] = [yield* SqlClient.SqlClient, Keyring.make(Redacted.make(key))]
      Secrets.attach(sql, keyring)
      yield* Rotation.activate(sql, keyring.current!.id)
      yield* MailServerRows.make(sql).saveMailServer(server, { by: null, reason: "" })
    }))
    assert.match(yield* lineFor({}), /^failure .*no public address.*→ correct the host in Administration > Email/)
    assert.match(yield* lineFor({ WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1" }), /^ok .*greets and lets Rookery in/)
  }), 180_000)
