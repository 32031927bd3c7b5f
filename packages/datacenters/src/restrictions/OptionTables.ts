/** The replicated tables that a new datacenter needs before it serves anybody, and the record that it has them. */
import { operation } from "@rookery/store/db/Statement"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"

/** Without a mail server, a sign-up needs no confirmation of its address. */
export const names: ReadonlyArray<string> = [
  "canonical_email_blocks",
  "email_domain_blocks",
  "ip_blocks",
  "mail_server",
  "server_options",
  "sign_up_hold",
  "sso_provider"
]

/** This row of `cluster_settings` exists once all these tables have been copied from one datacenter. */
export const copiedSetting = "optionsCopied"

export const saveCopied = (sql: SqlClient.SqlClient): Effect.Effect<void, StoreError> =>
  operation(
    "OptionTables.saveCopied",
    Effect.asVoid(
      sql`INSERT INTO cluster_settings (name, value) VALUES (${copiedSetting}, 'true') ON CONFLICT DO NOTHING`
    )
  )
