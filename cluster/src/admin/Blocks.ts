/** Lists and lifts blocks of networks, mail domains and addresses. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as TerminalText from "@rookery/domain/text/TerminalText"
import * as BlockedNetworks from "@rookery/front/features/signUp/BlockedNetworks"
import * as EmailForms from "@rookery/front/features/signUp/EmailForms"
import { type BlockList, SignUpStore } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { isIP } from "node:net"
import { AdminError } from "./AdminError.ts"

export interface Block {
  readonly id: bigint
  readonly description: string
  /** Whether a text that an operator typed names what is blocked. */
  readonly isFor: (text: string) => boolean
  readonly remove: (reason: string) => Effect.Effect<boolean, StoreError>
}

const PAGE = 500

const allOf = Effect.fnUntraced(function*<Row extends { readonly id: bigint }>(
  list: BlockList<Row>,
  describe: (row: Row) => Pick<Block, "description" | "isFor">
) {
  const blocks: Array<Block> = []
  while (true) {
    const rows = yield* list.page({ before: blocks.at(-1)?.id, after: undefined, limit: PAGE })
    for (const row of rows) {
      blocks.push({ ...describe(row), id: row.id, remove: (reason) => list.remove(row.id, { by: null, reason }) })
    }
    if (rows.length < PAGE) return blocks
  }
})

export const list: Effect.Effect<ReadonlyArray<Block>, StoreError, SignUpStore> = Effect.gen(function*() {
  const { emailBlocks, ipBlocks } = yield* SignUpStore
  return [
    ...yield* allOf(ipBlocks, (block) => ({
      description: `network ${block.ip} ${block.severity}` +
        (block.expiresAt === null ? "" : ` until ${block.expiresAt.toISOString()}`) +
        (block.comment === "" ? "" : ` ${TerminalText.quoted(block.comment)}`),
      isFor: (text) =>
        isIP(text) === 0
          ? text.toLowerCase() === block.ip
          : BlockedNetworks.make([block]).severityOf(text) !== undefined
    })),
    ...yield* allOf(emailBlocks.domains, ({ allowsWithApproval, domain }) => ({
      description: `domain ${domain}${allowsWithApproval ? " needs approval" : ""}`,
      isFor: (text) => EmailForms.domainOf(text) === domain
    })),
    ...yield* allOf(emailBlocks.canonical, ({ hash }) => ({
      description: `address ${hash}`,
      isFor: (text) => (EmailAddress.isValid(text) ? EmailForms.canonicalHashOf(text) : text) === hash
    }))
  ]
})

/** Returns the blocks that it has lifted. An IP address stands for all blocks that include it. */
export const lift = Effect.fnUntraced(function*(text: string, reason: string) {
  const blocks = (yield* list).filter(({ id, isFor }) => id === Snowflake.parse(text) || isFor(text))
  if (blocks.length === 0) {
    return yield* new AdminError({ message: `there is no block of ${text}; "rookery blocks list" shows all` })
  }
  for (const block of blocks) yield* block.remove(reason)
  return blocks
})
