/** The apps that the owner has added, and their keys. Every datacenter has them. Each change is in the moderation log. */
import { appsMax, type KeyKind, keysPerAppMax, type Switch, switchNames } from "@rookery/domain/apps/Apps"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { inTurn } from "../community/Writes.ts"
import { operations, type Sql, storable, type Stored } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import * as AccountFields from "./AccountFields.ts"
import * as AppAccounts from "./AppAccounts.ts"
import * as AppGroups from "./AppGroups.ts"
import * as AppMessageRows from "./AppMessageRows.ts"
import * as AppPosts from "./AppPosts.ts"

export type { ActedFor } from "./AppAccounts.ts"
export type { Found, Wanted } from "./AppPosts.ts"

export type { AppMessage } from "./AppMessageRows.ts"

export interface App {
  readonly id: bigint
  readonly name: string
  /** The number of the datacenter in which it was added. That one decides which cell gets each of its accounts. */
  readonly datacenter: number
  /** Whether that is this datacenter. */
  readonly isOwn: boolean
  /** Its row in `oauth_apps`, which its posts name as their application. Each datacenter has its own. */
  readonly client: bigint | null
  /** Whether its new accounts are spread over the cells of its site. Null as long as all its accounts are in one. */
  readonly spreads?: boolean | null
  /** The numbers of the other datacenters that it has chosen for some of its accounts. */
  readonly chosen?: ReadonlyArray<number>
  /** Those that are on. */
  readonly switches: ReadonlyArray<Switch>
  readonly createdAt: Date
}

export interface AppKey {
  readonly id: string
  readonly app: bigint
  readonly kind: KeyKind
  /** The SHA-256 of a server key as hexadecimal digits, or the public half of a signing key as PEM. */
  readonly verifier: string
  readonly scopes: string
  readonly requestsPerMinute: number | null
  readonly expiresAt: Date | null
  readonly createdAt: Date
}

/** Switches that are left out stay as they are. */
export type Switches = { readonly [Name in Switch]?: boolean | undefined }

type Audit = ModerationLog.AuditInfo

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const write = inTurn(sql)
  const apps = sql`
    SELECT a.id, a.name, a.datacenter, a.datacenter = own_datacenter() AS "isOwn", c.id AS client,
      coalesce(p.spreads, CASE WHEN chosen <> '{}' THEN false END) AS spreads, chosen, a.created_at AS "createdAt",
      ARRAY(SELECT s.name FROM app_switches s WHERE s.app = a.id ORDER BY 1) AS switches
    FROM apps a LEFT JOIN app_placements p ON p.app = a.id
      LEFT JOIN oauth_apps c ON c.client_id = 'app:' || a.id,
      LATERAL (SELECT ARRAY(SELECT datacenter::int FROM app_datacenters WHERE app = a.id) AS chosen) d`
  const keyColumns = sql`
    id, app, kind, verifier, scopes, requests_per_minute AS "requestsPerMinute", expires_at AS "expiresAt",
    created_at AS "createdAt"`

  const find = (nameOrId: string): Sql<App | undefined> =>
    Effect.map(
      sql<App>`
        ${apps} WHERE a.id::text = ${storable(nameOrId)} OR lower(a.name) = lower(${storable(nameOrId)})
        ORDER BY a.id LIMIT 1`,
      ([app]) => app
    )

  const add = Effect.fnUntraced(function*(name: string, audit: Audit) {
    if ((yield* find(name)) !== undefined) return "NameTaken" as const
    // No secret has this hash and no address is allowed, so OAuth gives the client no tokens.
    const made = yield* sql`
      WITH made AS (INSERT INTO apps (name) SELECT ${storable(name)} FROM apps HAVING count(*) < ${appsMax} RETURNING *)
      INSERT INTO oauth_apps (client_id, secret_hash, name, redirect_uris, scopes)
      SELECT 'app:' || id, repeat('0', 64), name, '{}', '' FROM made RETURNING 1`
    if (made.length === 0) return "TooMany" as const
    yield* ModerationLog.record(sql, audit, "add_app", { subject: name })
    return (yield* find(name))!
  })

  const remove = Effect.fnUntraced(function*(app: App, audit: Audit) {
    const inUse = yield* sql`
      SELECT 1 WHERE EXISTS (SELECT FROM app_keys WHERE app = ${app.id})
        OR EXISTS (SELECT FROM app_accounts WHERE app = ${app.id} AND account IS NOT NULL)
        OR EXISTS (SELECT FROM app_groups WHERE app = ${app.id} AND account IS NOT NULL)`
    if (inUse.length > 0) return false
    yield* sql`DELETE FROM apps WHERE id = ${app.id}`
    yield* sql`DELETE FROM app_datacenters WHERE app = ${app.id}`
    yield* sql`DELETE FROM app_placements WHERE app = ${app.id}`
    yield* sql`DELETE FROM app_switches WHERE app = ${app.id}`
    yield* ModerationLog.record(sql, audit, "remove_app", { subject: app.name })
    return true
  })

  const setSpreads = Effect.fnUntraced(function*(app: App, spreads: boolean, audit: Audit) {
    const changed = yield* spreads
      ? sql`
        INSERT INTO app_placements AS p SELECT id, true FROM apps WHERE id = ${app.id}
        ON CONFLICT (app) DO UPDATE SET spreads = true WHERE NOT p.spreads RETURNING 1`
      : sql`UPDATE app_placements SET spreads = false WHERE app = ${app.id} AND spreads RETURNING 1`
    if (changed.length === 0) return app
    yield* ModerationLog.record(sql, audit, "change_app", { subject: `${app.name} spread_accounts=${spreads}` })
    return { ...app, spreads }
  })

  const setSwitches = Effect.fnUntraced(function*(app: App, wanted: Switches, audit: Audit) {
    for (const name of switchNames) {
      const isOn = wanted[name]
      if (isOn === undefined) continue
      const changed = yield* isOn
        ? sql`INSERT INTO app_switches SELECT id, ${name} FROM apps WHERE id = ${app.id} ON CONFLICT DO NOTHING RETURNING 1`
        : sql`DELETE FROM app_switches WHERE app = ${app.id} AND name = ${name} RETURNING 1`
      const subject = `${app.name} ${name}=${isOn}`
      if (changed.length > 0) yield* ModerationLog.record(sql, audit, "change_app", { subject })
    }
    return (yield* find(String(app.id))) ?? app
  })

  const addKey = Effect.fnUntraced(function*(app: App, key: Omit<AppKey, "app" | "createdAt">, audit: Audit) {
    const [made] = yield* sql<AppKey>`
      INSERT INTO app_keys (id, app, kind, verifier, scopes, requests_per_minute, expires_at)
      SELECT ${key.id}, ${app.id}, ${key.kind}, ${key.verifier}, ${key.scopes}, ${key.requestsPerMinute}::int,
        ${key.expiresAt}::timestamptz
      FROM app_keys WHERE app = ${app.id} HAVING count(*) < ${keysPerAppMax} RETURNING ${keyColumns}`
    if (made !== undefined) yield* ModerationLog.record(sql, audit, "create_key", { subject: `${app.name} ${key.id}` })
    return made
  })

  const revokeKey = Effect.fnUntraced(function*(id: string, audit: Audit) {
    const [key] = yield* sql<{ subject: string }>`
      DELETE FROM app_keys k WHERE id = ${storable(id)}
      RETURNING concat_ws(' ', (SELECT name FROM apps WHERE id = k.app), id) AS subject`
    if (key !== undefined) yield* ModerationLog.record(sql, audit, "revoke_key", key)
    return key !== undefined
  })

  return {
    ...operations("AppStore", {
      all: sql<App>`${apps} ORDER BY a.id`,
      /** Ignores the case of a name. */
      find,
      /** Includes expired keys. */
      keys: sql<AppKey>`SELECT ${keyColumns} FROM app_keys ORDER BY created_at, id`,
      hasKey: (id: string): Sql<boolean> =>
        Effect.map(
          sql`SELECT 1 FROM app_keys k JOIN apps a ON a.id = k.app WHERE k.id = ${id}`,
          (rows) => rows.length > 0
        ),
      ...AccountFields.make(sql),
      ...AppAccounts.make(sql),
      ...AppGroups.make(sql),
      ...AppMessageRows.make(sql),
      ...AppPosts.make(sql)
    }),
    /** This datacenter becomes the app's. */
    add: (name: string, audit: Audit): Stored<App | "NameTaken" | "TooMany"> => write("AppStore.add", add(name, audit)),
    /** Returns false, and changes nothing, if the app has keys, accounts or groups. */
    remove: (app: App, audit: Audit): Stored<boolean> => write("AppStore.remove", remove(app, audit)),
    /** Accounts that exist stay where they are. */
    setSpreads: (...given: Parameters<typeof setSpreads>): Stored<App> =>
      write("AppStore.setSpreads", setSpreads(...given)),
    setSwitches: (...given: Parameters<typeof setSwitches>): Stored<App> =>
      write("AppStore.setSwitches", setSwitches(...given)),
    /** Returns undefined if the app has `keysPerAppMax`. */
    addKey: (...given: Parameters<typeof addKey>): Stored<AppKey | undefined> =>
      write("AppStore.addKey", addKey(...given)),
    /** Deletes the key. Returns false if there is none. */
    revokeKey: (id: string, audit: Audit): Stored<boolean> => write("AppStore.revokeKey", revokeKey(id, audit))
  }
})

export class AppStore extends Context.Service<AppStore>()("rookery/store/AppStore", { make }) {}
