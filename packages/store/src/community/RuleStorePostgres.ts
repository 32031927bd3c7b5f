/** The server's rules in Postgres. */
import { type Rule, rulesMax } from "@rookery/domain/community/Rules"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s, operation } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { RuleStore } from "./RuleStore.ts"
import { inTurn } from "./Writes.ts"

export const make = Effect.map(SqlClient.SqlClient, (sql): RuleStore["Service"] => {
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
    all: operation("RuleStore.all", sql<Rule>`SELECT ${columns} FROM rules ORDER BY position, id`),
    add: ({ hint, text }, audit) =>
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
    change: (id, { hint, position, text }, audit) =>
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
    remove: (id, audit) =>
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
