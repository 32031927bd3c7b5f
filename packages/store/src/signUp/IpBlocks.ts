/** Blocks of networks. An expired one counts as gone. */
import * as SignUp from "@rookery/domain/signUp/SignUp"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { isDeepStrictEqual } from "node:util"
import { operation, storable, type Stored, texts } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import * as BlockList from "./BlockList.ts"

export interface NewIpBlock {
  /** An address with the length of its prefix, such as `192.0.2.0/24`. Saving clears the bits after the prefix. */
  readonly ip: string
  readonly severity: SignUp.Severity
  readonly comment: string
  readonly expiresAt: Date | null
}

export interface IpBlock extends NewIpBlock {
  readonly id: bigint
  readonly createdAt: Date
}

const isInForce = "(expires_at IS NULL OR expires_at > now())"

const table: BlockList.Table = {
  name: "ip_blocks",
  columns: `id, ip::text AS ip, severity, comment, created_at AS "createdAt", expires_at AS "expiresAt"`,
  subject: "ip::text",
  isInForce,
  removal: "unblock_network"
}

export const make = (sql: SqlClient.SqlClient) => {
  const columns = sql.literal(table.columns)
  const inForce = sql.literal(`FROM ip_blocks WHERE ${isInForce}`)

  const save = Effect.fnUntraced(function*(before: IpBlock | undefined, block: NewIpBlock, audit: AuditInfo) {
    const id = before?.id
    if (id !== undefined) {
      const [current] = yield* sql<IpBlock>`SELECT ${columns} ${inForce} AND id = ${id}`
      if (!isDeepStrictEqual(current, before)) return "Outdated"
    }
    const network = sql`network(${block.ip}::text::inet)`
    const [others] = yield* sql<{ count: number; isTaken: boolean | null }>`
      SELECT count(*)::int AS count, bool_or(ip = ${network}) AS "isTaken" ${inForce} AND id <> ${id ?? 0n}`
    if (others!.isTaken === true) return "Taken"
    if (id === undefined && others!.count >= SignUp.ipBlocksMax) return "Full"
    const values = sql`(${network}, ${block.severity}, ${storable(block.comment)}, ${block.expiresAt}::timestamptz)`
    const [saved] = yield* id === undefined
      ? sql<IpBlock>`INSERT INTO ip_blocks (ip, severity, comment, expires_at) VALUES ${values} RETURNING ${columns}`
      : sql<IpBlock>`
        UPDATE ip_blocks SET (ip, severity, comment, expires_at) = ${values} WHERE id = ${id} RETURNING ${columns}`
    const action = id === undefined ? "block_network" : "change_network_block"
    yield* ModerationLog.record(sql, audit, action, { subject: `${saved!.ip} (${saved!.severity})` })
    return saved!
  })

  return {
    ...BlockList.make<IpBlock>(sql, table),
    all: operation("SignUpStore.ipBlocks", sql<IpBlock>`SELECT ${columns} ${inForce}`),
    /** Returns those of the hashes that belong to a token or a browser's log-in of an owner. No block keeps them out. */
    ofOwners: (hashes: ReadonlyArray<string>): Stored<ReadonlySet<string>> =>
      operation(
        "SignUpStore.ofOwners",
        Effect.map(
          sql<{ hash: string }>`
            SELECT s.hash FROM (
              SELECT token_hash AS hash, account FROM oauth_tokens WHERE revoked_at IS NULL
              UNION ALL SELECT login_hash, account FROM oauth_logins WHERE expires_at > now()
            ) s JOIN accounts a ON a.id = s.account
            WHERE s.hash = ANY(${texts(hashes)}) AND a.role = 'owner' AND a.disabled_at IS NULL`,
          (rows) => new Set(rows.map(({ hash }) => hash))
        )
      ),
    /**
     * Changes the block `before`, or adds one. `Taken`: another block has this network. `Full`: there are `ipBlocksMax`.
     * `Outdated`: the block was changed or removed since it was read.
     */
    save: (
      before: IpBlock | undefined,
      block: NewIpBlock,
      audit: AuditInfo
    ): Stored<IpBlock | "Full" | "Outdated" | "Taken"> => BlockList.changeAlone(sql, table, save(before, block, audit))
  }
}
