/** Plays one story on a cell that is split half-way, and on cells that were always separate. Both must end alike. */
import { assert, inject, it } from "@effect/vitest"
import * as Expiry from "@rookery/datacenters/rows/Expiry"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import { SearchStore } from "@rookery/store/search/SearchStore"
import { Effect, References, Stream } from "effect"
import { SqlClient } from "effect/sql"
import * as Traces from "../../erasure/Traces.ts"
import * as Cells from "../restrictions/Cells.ts"
import * as HeldJobs from "./HeldJobs.ts"
import * as Story from "./Story.ts"
import * as Tables from "./Tables.ts"

const summaryOf = (status) =>
  [status.id, status.content, status.favourites_count, status.reblogs_count, status.replies_count, status.favourited]
    .join()

/** What each person sees. */
const readAll = Effect.fnUntraced(function*({ groups, labels, people, posts }) {
  const lines = []
  const ids = (items) => items.map(({ id }) => `id[]=${id}`).join("&")
  for (const person of people) {
    const read = (path, lineOf) =>
      Effect.map(
        person.get(path),
        (items) => lines.push(...items.map((item) => `${person.name} ${path.split("?")[0]} ${lineOf(item)}`))
      )
    yield* read(`/v1/accounts/relationships?${ids([...people, ...groups])}`, JSON.stringify)
    yield* read(`/v1/accounts/${person.id}/followers`, ({ id }) => id)
    yield* read(
      "/v1/timelines/home?limit=40",
      ({ id, visibility }) => ["direct", "comment"].includes(visibility) ? id : "a post"
    )
    yield* read("/v1/conversations", ({ last_status: last }) => last.id)
    yield* read("/v1/notifications?limit=80", ({ account, status, type }) => [type, account.id, status?.id].join())
    for (let from = 0; from < posts.length; from += 20) {
      yield* read(`/v1/statuses?${ids(posts.slice(from, from + 20))}`, ({ content, id }) => [id, content].join())
    }
    // The counters of the third cell's posts are right only after the sweep.
    for (const { path } of posts.filter(({ author }) => author === person && author.cell.name !== "west")) {
      const { json, status } = yield* person.call(path)
      lines.push(status === 200 ? summaryOf(json) : `${path} ${status}`)
    }
  }
  return lines.map(Tables.named(labels))
})

const play = Effect.fnUntraced(function*(seed, isSplitLater, hasOldPosts) {
  const jobs = HeldJobs.make()
  return yield* jobs.provide(Effect.gen(function*() {
    const cells = yield* Cells.start({ isSplitLater, seed })
    const story = Story.make(cells, seed)
    const inAll = (effect) => Effect.forEach(cells.deployment.all, (cell) => cell.run(effect))
    const index = inAll(SearchStore.use((search) => search.index))
    yield* story.before
    yield* index
    if (isSplitLater) yield* cells.split(story.people)
    yield* story.after
    const beforeSweep = yield* readAll(story)

    if (hasOldPosts) yield* inAll(SqlClient.SqlClient.use((sql) => Expiry.expireNow(sql, 1)))
    yield* jobs.startSweep
    for (const cell of cells.deployment.all) yield* Cells.holds(cell, "NOT EXISTS (SELECT FROM split_sweep)")
    yield* story.settle
    yield* index
    for (const cell of cells.deployment.all) {
      yield* Cells.holds(cell, "NOT EXISTS (SELECT FROM post_search WHERE words_at IS NOT NULL)")
    }
    const wrongCounters = yield* inAll(Stream.runCollect(checkCounters({ repair: false })))
    assert.deepStrictEqual(wrongCounters.flat().flatMap(({ wrong }) => wrong), [])
    const tables = yield* inAll(Tables.read(story.labels))
    return {
      answers: [...story.answers.map(Tables.named(story.labels)), ...beforeSweep],
      tables: tables.flatMap((lines, n) => lines.map((line) => `${cells.deployment.all[n].name}: ${line}`)),
      contents: yield* inAll(Traces.tables)
    }
  }))
}, Effect.scoped)

/** Rows that a half keeps of recent remote posts, until they expire. */
const mayStay =
  /^(?:east|south): (?:posts .*"content": 1|reposts|polls|quotes|quote_counts|private_mentions|group_counts)/

/** The old half has reported the whole cell's share of a third cell's post, and a report keeps its post's row. */
const wasReported = /^east: (?:posts|polls|post_tags|quotes|quote_counts) .*"(?:id|post_id)": <[^<>]* of west/

/** Rows without text of comments and private groups, which a separate cell keeps although their readers have left. */
const mayGo = /^(?:east|south): posts .*groupMentions.*"content": 1/

it.live.each([false, true])(
  "a split cell ends like two separate cells; its posts are old: %s",
  (hasOldPosts) =>
    Effect.gen(function*() {
      const seed = inject("oracleSeed") + Number(hasOldPosts)
      const [separate, split] = [yield* play(seed, false, hasOldPosts), yield* play(seed, true, hasOldPosts)]
      const differences = ["answers", "tables"].flatMap((part) => [
        ...Tables.without(separate[part], split[part]).filter((line) => !mayGo.test(line)).map((line) =>
          `missing: ${line}`
        ),
        ...Tables.without(split[part], separate[part]).filter((line) =>
          !(hasOldPosts ? wasReported : mayStay).test(line)
        ).map((
          line
        ) => `extra: ${line}`)
      ])
      if (differences.length > 0) assert.fail(differences.join("\n"))
      const [east, , south] = split.contents
      assert.includeMembers(Traces.placesOf(south, `${Story.marker}south`), [
        "filters",
        "lists",
        "media",
        "post_search",
        "posts"
      ])
      assert.deepStrictEqual(Traces.placesOf(east, `${Story.marker}south`), [])
      assert.deepStrictEqual(Traces.placesOf(south, `${Story.marker}east`), [])
    }).pipe(Effect.provideService(References.MinimumLogLevel, "Error")),
  1_200_000
)
