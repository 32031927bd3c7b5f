/** The secret that the members of a cluster prove to each other. Backups leave it out, so a copy cannot join. */
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { randomBytes } from "node:crypto"

/** Its name in `cluster_settings`. */
export const setting = "memberSecret"

/** The first member makes it. */
export const obtain = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const proposed = randomBytes(32).toString("hex")
  yield* sql`INSERT INTO cluster_settings (name, value) VALUES (${setting}, ${proposed}) ON CONFLICT DO NOTHING`
  const [row] = yield* sql<{ value: string }>`SELECT value FROM cluster_settings WHERE name = ${setting}`
  return Redacted.make(row!.value)
})
