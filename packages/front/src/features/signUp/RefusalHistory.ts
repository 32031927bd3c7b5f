/** Each datacenter counts the sign-ups that it has refused for a blocked domain. The staff sees the sum. */
import type { BlockList, DomainBlock } from "@rookery/store/signUp/SignUpStore"
import { Effect, Schema } from "effect"
import * as Pages from "../../datacenters/Pages.ts"
import { ScatterGather } from "../../datacenters/ScatterGather.ts"

const { Array: List, BigInt: Id, Int, Struct } = Schema

const question = {
  name: "domain-refusals",
  request: Pages.Query,
  answer: List(Struct({ id: Id, history: List(Struct({ day: Int, networks: Int, uses: Int })) }))
}

type Counted = Pick<DomainBlock, "history" | "id">

/** A network that was refused in two datacenters counts twice. */
const withOthers = (block: DomainBlock, others: ReadonlyArray<Counted>): DomainBlock => {
  const days = others.filter(({ id }) => id === block.id).flatMap(({ history }) => history)
  const history = block.history.map((own) =>
    days.filter(({ day }) => day === own.day).reduce(
      (sum, { networks, uses }) => ({ day: sum.day, networks: sum.networks + networks, uses: sum.uses + uses }),
      own
    )
  )
  return { ...block, history }
}

export const widen = Effect.fnUntraced(function*(blocks: BlockList<DomainBlock>) {
  const ask = yield* (yield* ScatterGather).share(question, blocks.page)
  const page: BlockList<DomainBlock>["page"] = (query) =>
    Effect.zipWith(blocks.page(query), ask.all(query), (own, { answers }) => {
      const others = answers.flatMap(({ answer }) => answer)
      return own.map((block) => withOthers(block, others))
    }, { concurrent: true })
  const widened: BlockList<DomainBlock> = {
    ...blocks,
    page,
    byId: (id) =>
      Effect.map(
        page({ after: id - 1n, before: undefined, limit: 1, upwards: true }),
        (found) => found.find((one) => one.id === id)
      )
  }
  return widened
})
