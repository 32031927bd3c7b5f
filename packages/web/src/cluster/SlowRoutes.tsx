/** The routes with slow requests in all fronts of a cell, and what those requests mostly waited for. */
import type { ReactNode } from "react"
import { useClusterTexts, useFormats } from "./Texts.ts"
import type { Details, Process } from "./View.ts"

type SlowRoute = NonNullable<NonNullable<Process["figures"]>["slowRoutes"]>[number]

const places = ["front", "postgres", "runners", "cells", "other"] as const
const rowsMax = 10

const sum = (values: ReadonlyArray<number>): number => values.reduce((all, value) => all + value, 0)

const rowOf = (route: string, reports: ReadonlyArray<SlowRoute>) => {
  const parts = places.map((place) => ({ place, seconds: sum(reports.map(({ seconds }) => seconds[place] ?? 0)) }))
  return {
    route,
    requests: sum(reports.map(({ requests }) => requests)),
    secondsMax: Math.max(...reports.map(({ secondsMax }) => secondsMax)),
    seconds: sum(parts.map(({ seconds }) => seconds)),
    largest: parts.reduce((a, b) => b.seconds > a.seconds ? b : a)
  }
}

export const SlowRoutes = ({ processes }: Pick<Details, "processes">): ReactNode => {
  const [{ slow: texts }, { count, duration, share }] = [useClusterTexts(), useFormats()]
  const reports = processes.flatMap(({ figures }) => figures?.slowRoutes ?? [])
  const rows = [...new Set(reports.map(({ route }) => route))]
    .map((route) => rowOf(route, reports.filter((report) => report.route === route)))
    .sort((a, b) => b.seconds - a.seconds)
    .slice(0, rowsMax)
  if (rows.length === 0) return <p className="quiet">{texts.none}</p>
  return (
    <table className="cluster-table cluster-slow">
      <thead>
        <tr>
          {[texts.route, texts.requests, texts.slowest, texts.mostly].map((title) => (
            <th key={title} scope="col">{title}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ largest, requests, route, seconds, secondsMax }) => (
          <tr key={route}>
            <th scope="row">
              <code dir="ltr">{route}</code>
            </th>
            <td data-title={texts.requests}>{count(requests)}</td>
            <td data-title={texts.slowest}>{duration(secondsMax)}</td>
            <td data-title={texts.mostly}>{texts.places[largest.place]} ({share(largest.seconds / seconds)})</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
