/** The web app has no switch for messages from the staff, so its subscriptions must get new kinds by themselves. */
import { assert, it } from "@effect/vitest"
import { kindOf } from "@rookery/domain/notifications/Notification"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { runAll } from "../../src/backup/Layout.ts"
import { migrate, migrateTo } from "../../src/db/Migrate.ts"
import { makeOperatorLayer } from "../Database.ts"

it.live(
  "the web app's push subscriptions of 0.10 get the new kinds, and other apps keep their choice",
  () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      yield* runAll(["DROP SCHEMA public CASCADE", "CREATE SCHEMA public"])
      yield* sql.withTransaction(migrateTo("0154_options_copied"))
      yield* runAll([
        "INSERT INTO accounts (id, shard, username, username_key) VALUES (7, 1, 'bob', 'bob')",
        "INSERT INTO oauth_apps (client_id, secret_hash, name, redirect_uris, scopes) VALUES ('phone', '', '', '{}', '')",
        `INSERT INTO oauth_tokens (token_hash, app_id, account, scopes, created_at)
       SELECT client_id || ' ' || alerts, id, 7, 'push', now() FROM oauth_apps, unnest(ARRAY['{10}', '{8,10}', '{15}']) alerts`,
        `INSERT INTO push_subscriptions
         (token_hash, account, endpoint, p256dh, auth, standard, server_key, alerts, policy, language)
       SELECT token_hash, 7, token_hash, '', '', true, '', split_part(token_hash, ' ', 2)::smallint[], 'all', 'en'
       FROM oauth_tokens`
      ])
      yield* migrate
      const rows = yield* sql<{ name: string; alerts: ReadonlyArray<number> }>`
      SELECT token_hash AS name, to_json(alerts) AS alerts FROM push_subscriptions`
      const found = Object.fromEntries(
        rows.map(({ alerts, name }) => [name, alerts.map((kind) => kindOf(kind)).toSorted((a, b) => a < b ? -1 : 1)])
      )
      const ofMember = [
        "account.rename",
        "appeal.rejection",
        "moderation_warning",
        "owned_group.deletion",
        "review.approval",
        "review.pending",
        "review.rejection",
        "role.change",
        "sanction.lift",
        "scheduled_status.failure"
      ]
      assert.deepStrictEqual(found, {
        "phone {10}": ["moderation_warning"],
        "phone {8,10}": ["admin.report", "moderation_warning"],
        "phone {15}": ["group.approval"],
        "web {10}": ofMember,
        "web {15}": [
          ...ofMember.filter((kind) => kind !== "moderation_warning"),
          "group.approval",
          "group.moderator",
          "group.owner"
        ]
          .toSorted(),
        "web {8,10}": ["admin.appeal", "admin.report", ...ofMember].toSorted()
      })
    }).pipe(Effect.provide(makeOperatorLayer())),
  120_000
)
