/** Buffers of requests that come one at a time. Medians leave out planning, and the jobs that run meanwhile. */
import { emoji, type Person } from "@rookery/testkit/hot/Names"
import { Array as Arrays, Effect } from "effect"
import type { Site } from "./Site.ts"

const repeats = 7
/** More than the server has connections, each of which plans a statement once. */
const warmUps = 20

const medianOf = <A extends { readonly buffers: number }>(runs: ReadonlyArray<A>): A =>
  runs.toSorted((a, b) => a.buffers - b.buffers)[runs.length >> 1]!

const actionsOf = ({ names: { cast: { star }, viral }, send }: Site) => {
  const path = `v1/statuses/${viral}`
  const does = (request: string, body?: object) => (fan: Person) => send(fan, request, body)
  return Object.entries({
    "first Home": does("GET v1/timelines/home"),
    "like": does(`POST ${path}/favourite`),
    "reaction": does(`PUT x/statuses/${viral}/reaction`, { emoji }),
    "unlike": does(`POST ${path}/unfavourite`),
    "vote": does(`POST v1/polls/${viral}/votes`, { choices: [0] }),
    "bookmark": does(`POST ${path}/bookmark`),
    "repost": does(`POST ${path}/reblog`),
    "undoing a repost": does(`POST ${path}/unreblog`),
    "reply": does("POST v1/statuses", { status: "@star Yes", in_reply_to_id: viral }),
    "quote": does("POST v1/statuses", { status: "Look", quoted_status_id: viral }),
    "unfollow": does(`POST v1/accounts/${star.id}/unfollow`),
    "follow": does(`POST v1/accounts/${star.id}/follow`),
    "the star's relationship": (fan: Person) => send(star, `GET v1/accounts/relationships?id[]=${fan.id}`)
  })
}

/** The heaviest statement of each action, by fans who have so far only followed the star. */
export const actions = (site: Site) =>
  Effect.forEach(
    actionsOf(site),
    Effect.fnUntraced(function*([name, act]) {
      const fans = Arrays.makeBy(warmUps + repeats, (i) => site.names.fan(site.names.sizes.likes + i))
      yield* Effect.forEach(fans.slice(0, warmUps), act)
      const runs = yield* Effect.forEach(
        fans.slice(warmUps),
        (fan) =>
          Effect.map(
            site.count(act(fan)),
            ([, { heaviest }]) =>
              heaviest.map(({ buffers, query, statements }) => ({ buffers: buffers / Math.max(1, statements), query }))
                .reduce((a, b) => b.buffers > a.buffers ? b : a, { buffers: 0, query: "" })
          )
      )
      return { name, ...medianOf(runs) }
    })
  )

const notificationPaths = ["v1", "v2"].flatMap((version) =>
  ["", "?types[]=mention", "/unread_count"].map((part) => `${version}/notifications${part}`)
)

/** All buffers of each read. It deletes the post that has only likes. */
export const notifications = Effect.fnUntraced(function*({ count, names, send, settled }: Site) {
  const reads = (who: string, person: Person) =>
    Effect.forEach(notificationPaths, (path) =>
      Effect.map(
        Effect.replicateEffect(Effect.map(count(send(person, `GET ${path}`)), ([, { total }]) => total), warmUps),
        (runs) => ({
          name: `${who}: ${path}`,
          first: runs[0]!.buffers,
          buffers: medianOf(runs.slice(-repeats)).buffers
        })
      ))
  const { poet, star } = names.cast
  const before = [...yield* reads("the star", star), ...yield* reads("only likes", poet)]
  yield* Effect.andThen(send(poet, `DELETE v1/statuses/${names.onlyLiked}`), settled)
  return [...before, ...yield* reads("that post is deleted", poet)]
})
