/** Each datacenter stores the deliveries that it sends. The owner sees and repeats those of all. */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import type { WebhookStore } from "@rookery/store/webhooks/WebhookStore"
import { Effect, Schema } from "effect"
import * as Pages from "../../datacenters/Pages.ts"
import { everywhere } from "../../datacenters/ScatterGather.ts"

const { BigInt: Id, Date: Time, Int, NullOr, Struct } = Schema

const State = Schema.Literals(Webhooks.states)

const Delivery = Struct({
  id: Id,
  hook: Id,
  event: Schema.Literals([...Webhooks.events, "ping"]),
  actor: NullOr(AccountId),
  object: NullOr(Id),
  happenedAt: Time,
  state: State,
  ageSeconds: Schema.Finite,
  attempts: Int,
  attemptedAt: NullOr(Time),
  dueAt: NullOr(Time),
  status: NullOr(Int),
  reason: NullOr(Schema.String)
})

const questions = {
  page: {
    name: "webhook-deliveries",
    request: Struct({ hook: Id, states: Schema.Array(State), query: Pages.Query }),
    answer: Schema.Array(Delivery)
  },
  backlog: { name: "webhook-backlog", request: Id, answer: Struct({ pending: Int, failed: Int }) },
  repeat: {
    name: "webhook-repeat",
    isWrite: true,
    request: Struct({ hook: Id, id: Id }),
    answer: Schema.UndefinedOr(Delivery)
  },
  repeatFailed: { name: "webhook-repeat-failed", isWrite: true, request: Id, answer: Int }
}

const sum = (numbers: ReadonlyArray<number>): number => numbers.reduce((a, b) => a + b, 0)

/** Returns the store for the routes. `onQueued` wakes the worker of this front. */
export const widen = Effect.fnUntraced(function*(webhooks: WebhookStore["Service"], onQueued: () => void) {
  const own = webhooks.deliveries
  const queued = <A, E>(write: Effect.Effect<A, E>) => Effect.tap(write, () => Effect.sync(onQueued))
  const pages = yield* everywhere(questions.page, ({ hook, query, states }) => own.page(hook, states, query))
  const backlogs = yield* everywhere(questions.backlog, own.backlogOf)
  const repeat = yield* everywhere(questions.repeat, ({ hook, id }) => queued(own.repeat(hook, id)))
  const repeatFailed = yield* everywhere(questions.repeatFailed, (hook) => queued(own.repeatFailed(hook)))
  const deliveries: typeof own = {
    ...own,
    page: (hook, states, query) =>
      Effect.map(pages({ hook, states, query }), (all) => Pages.merge(query, all, ({ id }) => id)),
    backlogOf: (hook) =>
      Effect.map(backlogs(hook), (all) => ({
        pending: sum(all.map(({ pending }) => pending)),
        failed: sum(all.map(({ failed }) => failed))
      })),
    repeat: (hook, id) => Effect.map(repeat({ hook, id }), (all) => all.find((one) => one !== undefined)),
    repeatFailed: (hook) => Effect.map(repeatFailed(hook), sum)
  }
  return { ...webhooks, deliveries }
})
