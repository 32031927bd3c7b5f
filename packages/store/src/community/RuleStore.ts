/** The server's rules. Every datacenter has them. Each write adds an entry to the moderation log. */
import { type Rule, rulesMax } from "@rookery/domain/community/Rules"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s, operations, type Stored } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import { inTurn } from "./Writes.ts"

export type RuleTexts = Pick<Rule, "hint" | "text">

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const write = inTurn(sql)
  const columns = sql`id, text, hint, deleted AS "isDeleted"`

  const move = Effect.fnUntraced(function*(id: bigint, position: number) {
    const others = yield* sql<
      { id: bigint }
    >`SELECT id FROM rules WHERE NOT deleted AND id <> ${id} ORDER BY position, id`
    const order = others.map((rule) => rule.id).toSpliced(position, 0, id)
    yield* sql`
      UPDATE rules r SET position = o.place FROM unnest(${int8s(order)}) WITH ORDINALITY o (id, place)
      WHERE r.id = o.id AND r.position <> o.place`
  })

  return {
    ...operations("RuleStore", {
      /** Returns the rules in their order, including deleted ones. */
      all: sql<Rule>`SELECT ${columns} FROM rules ORDER BY position, id`
    }),
    /** Adds a rule after the others. Returns undefined if there are `rulesMax`. */
    add: ({ hint, text }: RuleTexts, audit: AuditInfo): Stored<Rule | undefined> =>
      write(
        "RuleStore.add",
        Effect.gen(function*() {
          const [rule] = yield* sql<Rule>`
          INSERT INTO rules (text, hint, position)
          SELECT ${text}, ${hint}, coalesce(max(position), 0) + 1 FROM rules WHERE NOT deleted
          HAVING count(*) < ${rulesMax} RETURNING ${columns}`
          if (rule !== undefined) yield* ModerationLog.record(sql, audit, "save_rule", { subject: text })
          return rule
        })
      ),
    /** `position` counts from 0. Returns undefined if no such rule applies. */
    change: (
      id: bigint,
      { hint, position, text }: Partial<RuleTexts> & { readonly position?: number },
      audit: AuditInfo
    ): Stored<Rule | undefined> =>
      write(
        "RuleStore.change",
        Effect.gen(function*() {
          const [rule] = yield* sql<Rule>`
          UPDATE rules SET text = coalesce(${text ?? null}, text), hint = coalesce(${hint ?? null}, hint)
          WHERE id = ${id} AND NOT deleted RETURNING ${columns}`
          if (rule === undefined) return undefined
          if (position !== undefined) yield* move(id, position)
          yield* ModerationLog.record(sql, audit, "save_rule", { subject: rule.text })
          return rule
        })
      ),
    /** Returns undefined if no such rule applies. */
    remove: (id: bigint, audit: AuditInfo): Stored<Rule | undefined> =>
      write(
        "RuleStore.remove",
        Effect.gen(function*() {
          const [rule] = yield* sql<
            Rule
          >`UPDATE rules SET deleted = true WHERE id = ${id} AND NOT deleted RETURNING ${columns}`
          if (rule !== undefined) yield* ModerationLog.record(sql, audit, "delete_rule", { subject: rule.text })
          return rule
        })
      )
  }
})

export class RuleStore extends Context.Service<RuleStore>()("rookery/store/RuleStore", { make }) {}
