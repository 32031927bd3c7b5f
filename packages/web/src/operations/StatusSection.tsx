/** The status of the server, live, for operators. */
import { Problems } from "./Problems.tsx"
import "../styles/moderation.css"
import { queryOptions, useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { type CallAdmin, useAdmin } from "../api/Admin.ts"
import { Loaded } from "../parts/Loaded.tsx"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { FailingJobs } from "./FailingJobs.tsx"
import { type Figures, figuresBetween, type Sample } from "./Figures.ts"
import { operationsOf } from "./Texts.ts"

const intervalMillis = 2_000
/** Two minutes. */
const samplesMax = 61

const key = ["figures"] as const

/** Each answer joins those before it, so that the page can draw lines. */
const samplesQuery = (call: CallAdmin) =>
  queryOptions({
    queryKey: key,
    queryFn: async ({ client }): Promise<ReadonlyArray<Sample>> => {
      const { data } = await call("GET", "figures")
      return [...(client.getQueryData<ReadonlyArray<Sample>>(key) ?? []), data].slice(-samplesMax)
    },
    refetchInterval: intervalMillis,
    structuralSharing: false
  })

interface Point {
  readonly sample: Sample
  readonly figures: Figures
}

const pointsOf = (samples: ReadonlyArray<Sample>): ReadonlyArray<Point> =>
  samples.flatMap((sample, i) => {
    const figures = i === 0 ? undefined : figuresBetween(samples[i - 1]!, sample)
    return figures === undefined ? [] : [{ sample, figures }]
  })

const Line = ({ values }: { readonly values: ReadonlyArray<number> }): ReactNode => {
  const top = Math.max(...values, Number.MIN_VALUE)
  const points = values.map((value, i) => `${samplesMax - values.length + i},${(1 - value / top) * 20 + 1}`).join(" ")
  return (
    <svg viewBox={`0 0 ${samplesMax - 1} 22`} preserveAspectRatio="none" aria-hidden="true">
      <polyline
        points={points}
        fill="none"
        stroke="currentColor"
        strokeWidth="2"
        strokeLinejoin="round"
        vectorEffect="non-scaling-stroke"
      />
    </svg>
  )
}

/** How to write a number. */
type Kind = "bytes" | "count" | "rate" | "seconds" | "share"

const format = (value: number | undefined, kind: Kind, language: string): string => {
  if (value === undefined) return "–"
  const number = (options: Intl.NumberFormatOptions, amount = value): string =>
    new Intl.NumberFormat(language, options).format(amount)
  switch (kind) {
    case "bytes":
      return number({ style: "unit", unit: "megabyte", maximumFractionDigits: 0 }, value / 1_000_000)
    case "count":
      return number({ notation: "compact" })
    case "rate":
      return number({ maximumFractionDigits: value < 10 ? 1 : 0 })
    case "seconds":
      if (value === Infinity) return `> ${number({ style: "unit", unit: "second" }, 10)}`
      return value < 1
        ? number({ style: "unit", unit: "millisecond", maximumFractionDigits: 1 }, value * 1_000)
        : number({ style: "unit", unit: "second", maximumFractionDigits: 1 })
    case "share":
      return number({ style: "percent" })
  }
}

interface FigureProps {
  readonly label: string
  readonly kind: Kind
  readonly points: ReadonlyArray<Point>
  readonly read: (point: Point) => number | undefined
}

const Figure = ({ kind, label, points, read }: FigureProps): ReactNode => {
  const { code } = useLocale()
  const values = points.map(read)
  return (
    <div className="figure">
      <span className="quiet">{label}</span>
      <strong>{format(values.at(-1), kind, code)}</strong>
      <Line values={values.map((value = 0) => Number.isFinite(value) ? value : 10)} />
    </div>
  )
}

const Board = ({ samples }: { readonly samples: ReadonlyArray<Sample> }): ReactNode => {
  const { code, words } = useLocale()
  const texts = operationsOf(words)
  const points = pointsOf(samples)
  const { away, startedAt } = samples.at(-1)!
  const figure = (label: string, kind: Kind, read: FigureProps["read"]): ReactNode => (
    <Figure label={label} kind={kind} points={points} read={read} />
  )
  return (
    <>
      <Problems />
      <p className="prose quiet">{texts.hint} {texts.since(Times.full(Date.parse(startedAt), code))}.</p>
      {away.length > 0 && (
        <p className="prose field-error" role="alert">{texts.away(new Intl.ListFormat(code).format(away))}</p>
      )}
      <FailingJobs />
      <div className="figures">
        {figure(texts.requests, "rate", ({ figures }) => figures.requests)}
        {figure(texts.answers, "seconds", ({ figures }) => figures.answerSeconds)}
        {figure(texts.failed, "rate", ({ figures }) => figures.failed)}
        {figure(texts.refused, "rate", ({ figures }) => figures.refused)}
        {figure(texts.streams, "count", ({ sample }) => sample.streams)}
        {figure(texts.events, "rate", ({ figures }) => figures.events)}
        {figure(texts.published, "rate", ({ figures }) => figures.published)}
        {figure(texts.deliveries, "rate", ({ figures }) => figures.deliveries)}
        {figure(texts.fanout, "seconds", ({ figures }) => figures.fanoutSeconds)}
        {figure(texts.waiting, "count", ({ sample }) => sample.waitingTasks)}
        {figure(texts.oldest, "seconds", ({ sample }) => sample.oldestTaskSeconds)}
        {figure(texts.busy, "share", ({ figures }) => figures.busy)}
        {figure(texts.memory, "bytes", ({ sample }) => sample.memoryBytes)}
        {figure(texts.heap, "bytes", ({ sample }) => sample.heapBytes)}
      </div>
    </>
  )
}

export default function StatusSection(): ReactNode {
  return <Loaded query={useQuery(samplesQuery(useAdmin()))}>{(samples) => <Board samples={samples} />}</Loaded>
}
