/**
 * Two parts of `clients` that count bytes: a page of Home on the wire, and the WAL of a first page of "For you". They
 * have a server of their own, since their newest posts need texts that compress no better than real ones.
 */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { brotliDecompressSync, gunzipSync, zstdDecompressSync } from "node:zlib"
import * as Words from "../archive/Words.ts"
import * as Metrics from "../cluster/Metrics.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import { homeOf, type Request } from "../load/Requests.ts"
import type { Data } from "./Data.ts"
import type { Phase } from "./Phases.ts"
import { query } from "./Query.ts"
import { type RunPlan, serve } from "./Run.ts"

export const parts = ["compression", "for-you"] as const

export interface WirePlan extends Pick<RunPlan, "checkout" | "warmSeconds"> {
  readonly parts: ReadonlyArray<string>
}

export interface HomeReads extends Phase {
  /** Mean size of a body. */
  readonly bodyBytes: number
}

export interface WireRun {
  readonly reads: ReadonlyArray<HomeReads>
  readonly firstPages: ReadonlyArray<{ readonly name: string; readonly logBytes: number }>
}

/** Values of `Accept-Encoding`. Many apps know only gzip. */
const asking = { nothing: undefined, browser: "gzip, deflate, br, zstd", gzip: "gzip" }

const connections = [1, 64]

const decoders: Readonly<Record<string, (body: Buffer) => Buffer>> = {
  br: brotliDecompressSync,
  gzip: gunzipSync,
  zstd: zstdDecompressSync
}

/** Of each account, on average. First pages of Home reach back less far. */
const rewrittenPosts = 5

const rewriteTexts = (url: string, data: Data, random: Seeded.Seeded) => {
  const texts = Array.from({ length: rewrittenPosts * data.people.length }, () => Words.text(random))
  return query(
    url,
    `DO $do$ BEGIN
      SET LOCAL session_replication_role = replica;
      UPDATE posts p SET text = t.text
      FROM (SELECT id, row_number() OVER (ORDER BY id DESC) AS place FROM posts WHERE repost_of IS NULL) n
      JOIN jsonb_array_elements_text($a$${JSON.stringify(texts)}$a$) WITH ORDINALITY AS t (text, place) USING (place)
      WHERE p.id = n.id;
    END $do$`
  )
}

type Server = Effect.Success<ReturnType<typeof serve>>

const get = ({ port }: Server, path: string, token: string, headers: Record<string, string> = {}) =>
  Effect.tryPromise(async () => {
    const answer = await fetch(`http://127.0.0.1:${port}${path}`, {
      headers: { authorization: `Bearer ${token}`, ...headers }
    })
    const text = await answer.text()
    if (!answer.ok) throw new Error(`${path}: status ${answer.status} ${text}`)
    return answer.headers
  })

const readHomes = Effect.fnUntraced(function*(server: Server, { people }: Data, random: Seeded.Seeded) {
  const plain = people.map(({ token }) => homeOf(server.port, token))
  yield* server.measure.once("first reads", [...plain])
  const kinds = yield* Effect.forEach(Object.entries(asking), ([name, accepted]) =>
    Effect.gen(function*() {
      const sample = yield* get(server, "/api/v1/timelines/home", people[0]!.token, {
        "accept-encoding": accepted ?? "identity"
      })
      const decode = decoders[sample.get("content-encoding") ?? ""]
      const header = accepted === undefined ? "" : `Accept-Encoding: ${accepted}\r\n`
      const sent = { bytes: 0, bodies: 0 }
      const onAnswer = (body: Buffer) => {
        sent.bytes += body.length
        sent.bodies++
      }
      const requests = plain.map(({ bytes, kind }): Request => ({
        kind,
        bytes: Buffer.concat([bytes.subarray(0, -2), Buffer.from(`${header}\r\n`)]),
        decode,
        onAnswer
      }))
      return { name, sent, next: () => random.pick(requests) }
    }))
  yield* server.measure.warmUp(() => random.pick(kinds).next())
  const reads: Array<HomeReads> = []
  for (const count of connections) {
    for (const { name, next, sent } of kinds) {
      const phase = yield* server.measure.reads(count, next)
      reads.push({ ...phase, name, bodyBytes: sent.bytes / sent.bodies })
    }
  }
  return reads
})

const readers = 20
/** A reader has four lists. From then on, each new one also deletes one. */
const pages = { before: 4, measured: 5 }
const seenByRegulars = 1_000

const readForYou = Effect.fnUntraced(function*(server: Server, url: string, { people, statistics }: Data) {
  const isPersonal = (token: string, more: string) =>
    Effect.map(get(server, `/api/x/timelines/for-you?limit=20${more}`, token), (all) => !all.has("x-rookery-degraded"))
  yield* Metrics.until("a personal list", 60, 200, isPersonal(people.at(-1)!.token, ""))
  const regulars = people.slice(2 * readers, 3 * readers)
  yield* query(
    url,
    `INSERT INTO for_you_seen_parts (account, post_ids)
    SELECT id, ARRAY(SELECT id FROM posts ORDER BY id LIMIT ${seenByRegulars}) FROM accounts
    WHERE id IN (${regulars.map(({ accountId }) => accountId).join(",")})`
  )
  const kinds = [
    { name: "as the web app asks, without marking posts", own: people.slice(0, readers), more: "&mark_seen=false" },
    { name: "marking posts as seen, for a new reader", own: people.slice(readers, 2 * readers), more: "" },
    { name: `marking them, for one who has seen ${seenByRegulars}`, own: regulars, more: "" }
  ]
  return yield* Effect.forEach(kinds, ({ more, name, own }) =>
    Effect.gen(function*() {
      const round = Effect.forEach(
        own,
        ({ token }) =>
          Effect.filterOrFail(isPersonal(token, more), (is) => is, () => new Error("a reader got the common list"))
      )
      yield* Effect.replicateEffect(round, pages.before)
      const position = yield* statistics.logPosition
      yield* Effect.replicateEffect(round, pages.measured)
      return { name, logBytes: (yield* statistics.logBytesSince(position)) / (own.length * pages.measured) }
    }))
})

export const run = Effect.fnUntraced(function*(data: Data, plan: WirePlan, options: BenchOptions, seed: number) {
  const random = Seeded.make(seed)
  const url = yield* data.copyFor(plan.checkout)
  yield* rewriteTexts(url, data, random)
  const server = yield* serve(data, url, plan, options, { WEB_APP: "false" })
  const reads = plan.parts.includes("compression") ? yield* readHomes(server, data, random) : []
  const firstPages = plan.parts.includes("for-you") ? yield* readForYou(server, url, data) : []
  return { reads, firstPages } satisfies WireRun
}, Effect.scoped)
