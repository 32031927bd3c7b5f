/** The statements that impose and lift sanctions. Run each function in a transaction. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Sanctions from "@rookery/domain/moderation/Sanctions"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { int8s, storable, texts } from "../../db/Statement.ts"
import { taskKinds } from "../../outbox/OutboxTask.ts"
import * as ModerationLog from "../ModerationLog.ts"
import { resolveAllAbout, resolveReport } from "../reports/ReportRows.ts"

export interface Grounds {
  readonly account: AccountId
  readonly kind: Sanctions.SanctionKind
  /** The message to the person. */
  readonly text: string
  readonly report: bigint | null
  readonly posts: ReadonlyArray<PostId>
  /** The texts of the cited rules. */
  readonly rules: ReadonlyArray<string>
}

export interface NewSanction extends Grounds {
  /** Null for a sanction that does not end by itself. */
  readonly seconds: number | null
  /** Whether the person gets a mail, besides the notification. */
  readonly mail: boolean
  /** Whether all open reports about the account are resolved, besides the cited one. */
  readonly resolvesAllReports?: boolean
}

type Sql<A> = Effect.Effect<A, SqlError.SqlError>

/** Condition for `sanctions s`. */
export const isActive = "(s.lifted_at IS NULL AND coalesce(s.ends_at > clock_timestamp(), true))"

/** Returns the id of the sanction. */
export const impose = (sql: SqlClient.SqlClient, sanction: NewSanction, audit: ModerationLog.AuditInfo): Sql<bigint> =>
  Effect.gen(function*() {
    const { account, kind, mail, posts, report, rules, seconds, text } = sanction
    const [made] = yield* sql<{ id: bigint; endsAt: Date | null }>`
      INSERT INTO sanctions (account, kind, actor, text, report, posts, rules, notify, mail, ends_at, app)
      VALUES (${account}, ${kind}, ${audit.by}::bigint, ${storable(text)}, ${report}::bigint, ${int8s(posts)},
        ${texts(rules)}, true, ${mail}, clock_timestamp() + ${seconds}::int * interval '1 second', ${
          audit.app?.id ?? null
        }::bigint)
      RETURNING id, ends_at AS "endsAt"`
    const { endsAt, id } = made!
    yield* ModerationLog.record(sql, audit, Sanctions.imposedAs[kind], {
      account,
      ...(report === null ? {} : { report }),
      subject: endsAt === null ? "" : `→ ${endsAt.toISOString().slice(0, 16).replace("T", " ")} UTC`
    })
    if (report !== null) yield* resolveReport(sql, report, { ...audit, reason: "" })
    if (sanction.resolvesAllReports === true) yield* resolveAllAbout(sql, [account], { ...audit, reason: "" })
    return id
  })

/** Ends a suspension that has no sanction, such as one that the previous version made during an upgrade. */
const enable = (sql: SqlClient.SqlClient, account: AccountId) => sql`
    WITH changed AS (
      UPDATE accounts SET disabled_at = NULL WHERE id = ${account} AND NOT remote AND disabled_at IS NOT NULL
        AND NOT EXISTS (SELECT FROM account_removals WHERE account = ${account})
        AND NOT EXISTS (SELECT FROM account_moves WHERE successor = ${account} AND NOT finished)
      RETURNING id, disabled_at
    ), author AS (
      UPDATE authors SET disabled = changed.disabled_at IS NOT NULL FROM changed WHERE account = changed.id
    )
    INSERT INTO outbox (owner, kind, payload, claimed_until)
    SELECT id, ${taskKinds.Account}, '{}', clock_timestamp() FROM changed WHERE disabled_at IS NULL RETURNING 1`

/** Returns whether there was something to lift. An app lifts only its own sanctions. */
export const lift = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  kind: Sanctions.Restriction,
  audit: ModerationLog.AuditInfo
): Sql<boolean> =>
  Effect.gen(function*() {
    const { app } = audit
    const lifted = yield* sql`
      UPDATE sanctions s SET lifted_at = now()
      WHERE account = ${account} AND kind = ${kind} AND ${sql.literal(isActive)}
        AND ${app === undefined ? sql`true` : sql`s.app = ${app.id}`} RETURNING 1`
    const isChanged = lifted.length > 0 ||
      (kind === "suspend" && app === undefined && (yield* enable(sql, account)).length > 0)
    if (isChanged) yield* ModerationLog.record(sql, audit, Sanctions.liftedAs[kind], { account })
    return isChanged
  })

/**
 * Suspends for good, without a message. Returns false if the account is unknown, or suspended for good already. An app's
 * suspension does not count, since the app may lift it.
 */
export const suspend = (sql: SqlClient.SqlClient, account: AccountId, audit: ModerationLog.AuditInfo): Sql<boolean> =>
  Effect.gen(function*() {
    const known = yield* sql`SELECT 1 FROM accounts WHERE id = ${account} FOR NO KEY UPDATE`
    const earlier = yield* sql`
      SELECT 1 FROM sanctions
      WHERE account = ${account} AND kind IN ('suspend', 'delete') AND lifted_at IS NULL AND ends_at IS NULL AND app IS NULL`
    if (known.length === 0 || earlier.length > 0) return false
    const plain = { text: "", report: null, posts: [], rules: [], seconds: null, mail: true }
    yield* impose(sql, { ...plain, account, kind: "suspend" }, audit)
    return true
  })
