/** Runs fronts beside a mail provider, with tools that queue mails and let time pass. */
import { assert, it } from "@effect/vitest"
import * as JobStates from "@rookery/observe/JobStates"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { drain } from "../../fixtures/Background.ts"
import { eventually, withFronts } from "../../fixtures/FrontFixture.ts"
import { type Rules, startProvider } from "../../fixtures/MailProvider.ts"
import { makeOwner } from "../../fixtures/SignUps.ts"

const toolsFor = Effect.fnUntraced(function*(client) {
  const sql = yield* SqlClient.SqlClient
  const owner = yield* makeOwner(client, sql)
  const wake = Effect.sync(() => {
    for (const { due, name } of JobStates.running()) if (name === "mail" || name === "activity-mail") due.openUnsafe()
  })
  const until = <A>(ask: Effect.Effect<A, unknown>, isThere: (answer: A) => boolean) =>
    eventually(Effect.andThen(wake, ask), isThere)
  const pauses = sql<{ seconds: number; refusals: number }>`
    SELECT ((value::jsonb ->> 'until')::bigint - millis_of(now()))::int / 1000 AS seconds,
      (value::jsonb ->> 'refusals')::int AS refusals
    FROM cluster_settings WHERE name LIKE 'mailPause:%'`
  /** A claim lasts for two minutes, and is renewed every 30 s. */
  const isClaimed = sql.literal("BETWEEN now() + interval '91 seconds' AND now() + interval '121 seconds'")
  /** No front has a mail under way. */
  const atRest = until(
    sql`SELECT FROM mails WHERE attempt_at ${isClaimed} UNION ALL SELECT FROM mail_progress WHERE due_at ${isClaimed}`,
    (rows) => rows.length === 0
  )
  const allDue = sql`
    WITH activity AS (UPDATE mail_progress SET due_at = now() WHERE due_at IS NOT NULL)
    UPDATE mails SET attempt_at = now() - interval '1 minute' + id * interval '1 millisecond'
    WHERE attempt_at NOT ${isClaimed}`
  return {
    sql,
    owner,
    until,
    pauses,
    allDue,
    atRest,
    drained: drain(sql, "mails"),
    invite: (emails: ReadonlyArray<string>) =>
      Effect.andThen(
        owner.as("POST", "/api/x/admin/personal_invitations", { people: emails.map((email) => ({ email })) }),
        ({ status, text }) => Effect.andThen(Effect.sync(() => assert.strictEqual(status, 200, text)), allDue)
      ),
    queue: (kind: string, login: string, minutesAgo = 0) => sql`
        INSERT INTO mails (kind, login, language, recipient, created_at)
        VALUES (${kind}, ${login}, 'en', ${`${login}@rookery.example`}, now() - ${minutesAgo}::int * interval '1 minute')`,
    /** Waits for the pause after so many refusals in a row, and returns its seconds. */
    paused: (refusals: number) =>
      until(pauses, ([row]) => row?.refusals === refusals).pipe(
        Effect.tap(atRest),
        Effect.map(([row]) => row!.seconds)
      ),
    /** Makes all mails due, and gives every front several rounds to send them. */
    tempt: Effect.andThen(allDue, Effect.replicateEffect(Effect.delay(wake, 50), 6)),
    /** Lets time pass for the pause and both queues, which keep their order. */
    pass: (seconds: number) => sql`
      WITH accounts AS (
        UPDATE mails SET attempt_at = attempt_at - ${seconds}::int * interval '1 second'
      ), activity AS (UPDATE mail_progress SET due_at = due_at - ${seconds}::int * interval '1 second')
      UPDATE cluster_settings SET value = jsonb_set(
        value::jsonb, '{until}', to_jsonb((value::jsonb ->> 'until')::bigint - ${seconds * 1_000}::int))::text
      WHERE name LIKE 'mailPause:%'`,
    /** Also ends the wait of invitations for the trial. */
    endPause: Effect.andThen(
      allDue,
      sql`
        UPDATE cluster_settings SET value = (value::jsonb || jsonb_build_object('until', millis_of(now()) - 100000))::text
        WHERE name LIKE 'mailPause:%'`
    )
  }
})

export const scenario = (name: string, { fronts = 2, isOwners = false, rules = {} as Rules }, run) =>
  it.live(name, () =>
    Effect.scoped(Effect.gen(function*() {
      const provider = yield* startProvider(rules)
      const settings = isOwners ? { webhookNetworks: ["127.0.0.1"] } : { mail: { ...provider.mail, pollMillis: 200 } }
      yield* withFronts(
        fronts,
        Effect.fnUntraced(function*([client]) {
          const tools = yield* toolsFor(client)
          yield* Effect.gen(() => run({ ...provider, ...tools, client }))
        }),
        { settings }
      )
    })), 120_000)
