/** Who gets in. Each part is a module of this folder. */
import * as SignUp from "@rookery/domain/signUp/SignUp"
import { Context, Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import * as Addresses from "./Addresses.ts"
import * as Applications from "./Applications.ts"
import * as EmailBlocks from "./EmailBlocks.ts"
import * as Invitations from "./Invitations.ts"
import * as InviterFollows from "./InviterFollows.ts"
import * as IpBlocks from "./IpBlocks.ts"
import * as MemberHelp from "./MemberHelp.ts"
import * as PersonalInvitations from "./PersonalInvitations.ts"
import * as SignUpHold from "./SignUpHold.ts"

export type { Hold } from "./SignUpHold.ts"

export type { AddressState } from "./Addresses.ts"
export type { Application } from "./Applications.ts"
export type { BlockList } from "./BlockList.ts"
export type { CanonicalBlock, DomainBlock } from "./EmailBlocks.ts"
export type { Invitation, Invitations, InvitationUse, InvitedGroup } from "./Invitations.ts"
export type { InviterFollow } from "./InviterFollows.ts"
export type { IpBlock, NewIpBlock } from "./IpBlocks.ts"

export const make = Effect.map(SqlClient.SqlClient, (sql) => ({
  addresses: Addresses.make(sql),
  applications: Applications.make(sql),
  emailBlocks: EmailBlocks.make(sql),
  help: MemberHelp.make(sql),
  hold: SignUpHold.make(sql),
  invitations: Invitations.make(sql),
  inviterFollows: InviterFollows.make(sql),
  ipBlocks: IpBlocks.make(sql),
  personal: PersonalInvitations.make(sql)
}))

/** Changes at most `rows` old rows of each table. Returns how many. */
export const sweepSignUps = (sql: SqlClient.SqlClient, rows: number): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    Effect.all([
      sql`
        INSERT INTO account_removals (account)
        SELECT u.account FROM sign_ups u JOIN accounts a ON a.id = u.account AND NOT a.remote
        WHERE u.pending AND NOT u.confirmed AND u.created_at < now() - ${SignUp.unconfirmedDays}::int * interval '1 day'
          AND NOT EXISTS (SELECT FROM account_removals r WHERE r.account = u.account)
        LIMIT ${rows} FOR UPDATE OF u SKIP LOCKED ON CONFLICT DO NOTHING RETURNING 1`,
      sql`
        UPDATE sign_ups SET ip = NULL WHERE account = ANY(ARRAY(
          SELECT account FROM sign_ups
          WHERE ip IS NOT NULL AND created_at < now() - ${SignUp.ipDays}::int * interval '1 day' AND NOT is_remote(account)
          LIMIT ${rows} FOR UPDATE SKIP LOCKED
        )) RETURNING 1`,
      sql`
        DELETE FROM email_domain_refusals WHERE ctid = ANY(ARRAY(
          SELECT ctid FROM email_domain_refusals WHERE day < current_date - ${EmailBlocks.historyDays}::int
          LIMIT ${rows} FOR UPDATE SKIP LOCKED
        )) RETURNING 1`,
      sql`
        DELETE FROM newcomer_mentions WHERE ctid = ANY(ARRAY(
          SELECT ctid FROM newcomer_mentions WHERE created_at < now() - ${SignUp.vouchingDays}::int * interval '1 day'
          ORDER BY created_at LIMIT ${rows} FOR UPDATE SKIP LOCKED
        )) RETURNING 1`,
      PersonalInvitations.closeNeedless(sql, rows),
      PersonalInvitations.sweep(sql, rows),
      SignUpHold.sweep(sql),
      // A day later, so that a renewal in another datacenter has arrived.
      sql`
        DELETE FROM ip_blocks WHERE id = ANY(ARRAY(
          SELECT id FROM ip_blocks WHERE expires_at < now() - interval '1 day' LIMIT ${rows} FOR UPDATE SKIP LOCKED
        )) RETURNING 1`
    ]),
    (changed) => changed.flat().length
  )

export class SignUpStore extends Context.Service<SignUpStore>()("rookery/store/SignUpStore", { make }) {}
