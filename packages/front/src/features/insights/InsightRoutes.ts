/** Mastodon's admin routes for measures, dimensions and retention. Like Mastodon, they leave out unknown keys. */
import * as Insights from "@rookery/domain/insights/Insights"
import type { InsightStore } from "@rookery/store/insights/InsightStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import type { ApiError } from "../../http/Errors.ts"
import type { Fields } from "../../http/input/Fields.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, extra, type Route, withRateClass } from "../../http/Route.ts"
import { languages } from "../instance/Languages.ts"
import { staffRoute } from "../moderation/AdminAccess.ts"
import { decodeKeys, decodeTime, keysOf, tagOf, tagsOf, type Time, timeOf } from "./InsightInput.ts"
import * as InsightSchemas from "./InsightSchemas.ts"
import type { RemoteCounts } from "./RemoteCounts.ts"

interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly insights: InsightStore["Service"]
  readonly remoteCounts: RemoteCounts
}

type Found<A> = Effect.Effect<A, ApiError | StoreError>

/** The longest time of a question. Retention by day answers with the square of its days. */
const daysMax = { counts: 366, day: 92, month: 3 * 366 }

const count = (deps: Needs, name: Insights.Name, time: Time, tag = ""): Found<Insights.Counts> => {
  const question = { name, ...time, tag }
  return Effect.zipWith(
    deps.insights.count(question),
    deps.remoteCounts(question),
    (own, others) => Insights.sum([own, ...others]),
    { concurrent: true }
  )
}

const totalOf = (counts: Insights.Counts): number => counts.get(Insights.total) ?? 0

const timeAt = (day: string): string => `${day}T00:00:00.000Z`

const measureOf = (key: string, time: Time, total: number, previous: number, on: (day: string) => number) => ({
  key,
  unit: null,
  total: String(total),
  previous_total: String(previous),
  data: Insights.periodsOf(time, "day").map((day) => ({ date: timeAt(day), value: String(on(day)) }))
})

/** Keys about other servers. There are none, so all their numbers are 0. */
const isAboutOtherServers = (key: string): boolean => key.startsWith("instance_") || key.endsWith("servers")

const measure = Effect.fnUntraced(function*(deps: Needs, fields: Fields, time: Time, key: string) {
  const before = { from: Math.max(0, 2 * time.from - time.to), to: time.from }
  if (key === "members") {
    const [atStart, joined] = [totalOf(yield* count(deps, key, before)), yield* count(deps, "new_users", time)]
    let members = atStart
    return [measureOf(key, time, atStart + totalOf(joined), atStart, (day) => members += joined.get(day) ?? 0)]
  }
  const name = Insights.daily.find((one) => one === key)
  if (name === undefined) return isAboutOtherServers(key) ? [measureOf(key, time, 0, 0, () => 0)] : []
  const tag = yield* tagOf(fields, key)
  const [counts, previous] = [yield* count(deps, name, time, tag), yield* count(deps, name, before, tag)]
  return [measureOf(key, time, totalOf(counts), totalOf(previous), (day) => counts.get(day) ?? 0)]
})

const languageName = (code: string): string => languages.find((one) => one.code === code)?.name ?? code

const version = (key: string, name: string, value: string) => ({ key, human_key: name, value, human_value: value })

const decodeLimit = Input.decoder(Schema.Struct({ limit: Input.maybe(Input.WholeNumber) }))

const dimensionData = Effect.fnUntraced(function*(deps: Needs, fields: Fields, time: Time, key: string) {
  if (key === "software_versions") {
    return [
      version("rookery", "Rookery", deps.settings.version),
      version("node", "Node.js", process.versions.node),
      version("postgresql", "PostgreSQL", yield* deps.insights.postgresVersion)
    ]
  }
  if (key === "space_usage") {
    const bytes = totalOf(yield* count(deps, "space", time))
    const human_value = `${Math.round(bytes / 1e6).toLocaleString("en")} MB`
    return [{ key: "postgresql", human_key: "PostgreSQL", value: String(bytes), unit: "bytes", human_value }]
  }
  if (key !== "languages" && key !== "tag_languages" && key !== "sources") {
    return isAboutOtherServers(key) ? [] : undefined
  }
  const { limit } = yield* decodeLimit(fields)
  const counts = yield* count(deps, key, time, yield* tagOf(fields, key))
  return [...counts].sort(([a, ofA], [b, ofB]) => ofB - ofA || a.localeCompare(b, "en")).slice(0, Number(limit ?? 10))
    .map(([name, value]) => ({
      key: name,
      human_key: key === "sources" ? name : languageName(name),
      value: String(value)
    }))
})

const dimension = (deps: Needs, fields: Fields, time: Time, key: string) =>
  Effect.map(dimensionData(deps, fields, time, key), (data) => data === undefined ? [] : [{ key, data }])

/** Answers one key after the other, so that a request uses one connection. */
const forKeys = <A>(
  deps: Needs,
  fields: Fields,
  answer: (deps: Needs, fields: Fields, time: Time, key: string) => Found<ReadonlyArray<A>>
): Found<ReadonlyArray<A>> =>
  Effect.gen(function*() {
    const time = yield* timeOf(fields, daysMax.counts)
    return (yield* Effect.forEach(yield* keysOf(fields), (key) => answer(deps, fields, time, key))).flat()
  })

const decodeFrequency = Input.decoder(Schema.Struct({ frequency: Input.maybe(Schema.Literals(["day", "month"])) }))

const retention = Effect.fnUntraced(function*(deps: Needs, fields: Fields) {
  const frequency = (yield* decodeFrequency(fields)).frequency ?? "day"
  const time = yield* timeOf(fields, daysMax[frequency])
  const periods = Insights.periodsOf(time, frequency)
  const counts = yield* count(deps, `${frequency}_cohorts`, { ...time, from: Date.parse(periods[0]!) })
  return periods.map((joined, at) => ({
    period: timeAt(joined),
    frequency,
    data: periods.slice(at).map((period) => {
      const active = counts.get(`${joined} ${period}`) ?? 0
      return { date: timeAt(period), rate: active / (counts.get(joined) ?? 1), value: String(active) }
    })
  }))
})

const days = {
  start_at: "The first day, such as 2026-01-31. Default: 30 days before the last",
  end_at: "The last day. Default: today"
}

export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const ask = <A>(path: string, answer: (fields: Fields) => Found<A>) =>
    extra(withRateClass(
      "search",
      staffRoute(
        deps,
        "admin",
        "POST",
        `/api/v1/admin/${path}`,
        "admin:read",
        ({ fields }) => Effect.map(answer(fields), Answer.json)
      )
    ))
  return [
    documented(ask("measures", (fields) => forKeys(deps, fields, measure)), {
      summary: "Counts for each day",
      input: [decodeKeys, decodeTime, tagsOf(Insights.daily)],
      fields: { ...days, keys: `What to count: members, ${Insights.daily.join(", ")}` },
      answer: Output.list(InsightSchemas.Measure)
    }),
    documented(ask("dimensions", (fields) => forKeys(deps, fields, dimension)), {
      summary: "Totals by language, client and the like",
      input: [decodeKeys, decodeTime, decodeLimit, tagsOf(["tag_languages"])],
      fields: { ...days, keys: "What to divide by: languages, tag_languages, sources, space_usage, software_versions" },
      answer: Output.list(InsightSchemas.Dimension)
    }),
    documented(ask("retention", (fields) => retention(deps, fields)), {
      summary: "How many new members stay active",
      input: [decodeTime, decodeFrequency],
      fields: days,
      answer: Output.list(InsightSchemas.Cohort)
    })
  ]
}
