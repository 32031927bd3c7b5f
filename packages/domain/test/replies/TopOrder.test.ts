import { assert, it } from "@effect/vitest"
import * as TopOrder from "../../src/replies/TopOrder.ts"

/** The post is 1. */
const choose = (replies, alternates = false) =>
  TopOrder.choose(
    1n,
    replies.filter(({ reason }) => reason),
    new Map(replies.map((reply) => [reply.id, reply])),
    alternates
  )

const many = (count, from, fieldsOf) =>
  Array.from({ length: count }, (_, i) => ({ id: BigInt(from + i), replyTo: 1n, likes: 0, ...fieldsOf(i) }))

const liked = many(50, 900, (i) => ({ reason: "liked", likes: i }))

it("takes at most 40 branches, the most liked first", () => {
  assert.deepStrictEqual(choose(liked), liked.slice(10).map(({ id }) => id).reverse())
})

it("leaves room for every reason, and prefers many answers to one long exchange", () => {
  const chosen = choose([
    ...many(30, 100, (i) => ({ reason: i % 2 === 1 && "answer", replyTo: BigInt(i === 0 ? 1 : 99 + i) })),
    ...many(40, 200, () => ({})),
    ...many(40, 300, (i) => ({ reason: "answer", replyTo: BigInt(200 + i) })),
    ...many(20, 400, () => ({ reason: "own" })),
    ...many(20, 500, () => ({ reason: "followed" })),
    ...liked
  ])
  assert.strictEqual(
    chosen.map((id) => id / 100n).join(""),
    `${"4".repeat(10)}11${"23".repeat(14)}${"5".repeat(8)}${"9".repeat(7)}`
  )
})

it("leaves out a reply below one that is not visible", () => {
  assert.isEmpty(choose([{ id: 3n, replyTo: 2n, likes: 0, reason: "answer" }]))
})

it("alternates the reasons on request, after the viewer's own replies", () => {
  const replies = [
    ...many(3, 200, () => ({})),
    ...many(3, 300, (i) => ({ reason: "answer", replyTo: BigInt(200 + i) })),
    ...many(2, 400, () => ({ reason: "own" })),
    ...many(1, 500, () => ({ reason: "followed" })),
    ...liked.slice(0, 4)
  ]
  assert.strictEqual(choose(replies, true).join(" "), "401 400 200 300 903 500 201 301 902 202 302 901 900")
})
