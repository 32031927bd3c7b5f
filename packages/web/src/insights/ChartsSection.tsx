/** Charts of members, sign-ups, activity and retention, for admins. */
import "../styles/insights.css"
import { dayMillis } from "@rookery/domain/insights/Insights"
import { useQuery, type UseQueryResult } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import type { Entity } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { useTexts } from "../words/Areas.ts"
import { insights } from "../words/en/insights.ts"
import { useLocale } from "../words/Words.ts"

const allKeys = ["members", "new_users", "active_users", "statuses", "interactions", "opened_reports"] as const
const lengths = [7, 30, 90, 365]
/** Retention covers the last six months. */
const retentionMonths = 6

const today = (): Date => new Date()

/** The days of the server are those of UTC. */
const dateOf = (date: string, language: string, options: Intl.DateTimeFormatOptions): string =>
  new Date(date).toLocaleDateString(language, { ...options, timeZone: "UTC" })

const Chart = (
  { label, measure }: { readonly label: string; readonly measure: Entity<"Measure"> }
): ReactNode => {
  const { code } = useLocale()
  const texts = useTexts("insights", insights)
  const number = (value = "0"): string => Number(value).toLocaleString(code)
  const day = (date: string): string => dateOf(date, code, { day: "numeric", month: "short" })
  const { data, previousTotal, total } = measure
  const top = Math.max(1, ...data.map(({ value }) => Number(value)))
  return (
    <figure className="chart">
      <figcaption>{label}</figcaption>
      <strong>{number(total)}</strong>
      <span className="quiet">{texts.before(number(previousTotal))}</span>
      <div dir="ltr">
        <svg viewBox={`0 0 ${data.length} ${top}`} preserveAspectRatio="none" aria-hidden="true">
          {data.map(({ date, value }, i) => (
            <rect key={date} x={i + 0.1} width={0.8} y={top - Number(value)} height={value}>
              <title>{`${day(date)}: ${number(value)}`}</title>
            </rect>
          ))}
        </svg>
        <div className="chart-days">
          <bdi>{day(data[0]!.date)}</bdi>
          <bdi>{day(data.at(-1)!.date)}</bdi>
        </div>
      </div>
    </figure>
  )
}

interface ChartsProps {
  readonly days: number
  readonly keys?: ReadonlyArray<(typeof allKeys)[number]>
}

const useMeasures = (days: number, keys: ReadonlyArray<string>): UseQueryResult<Array<Entity<"Measure">>> => {
  const api = useApi()
  return useQuery({
    queryKey: ["admin", "measures", days, keys],
    queryFn: () =>
      api.v1.admin.measures.create({
        keys,
        startAt: new Date(today().getTime() - (days - 1) * dayMillis).toISOString(),
        endAt: today().toISOString()
      })
  })
}

/** Most servers have no apps. It asks by itself, since a datacenter that still runs 0.5 fails the request. */
const AppChart = ({ days }: Pick<ChartsProps, "days">): ReactNode => {
  const texts = useTexts("insights", insights)
  const [measure] = useMeasures(days, ["active_app_users"]).data ?? []
  return measure !== undefined && (measure.total !== "0" || measure.previousTotal !== "0") &&
    <Chart label={texts.measures.active_app_users} measure={measure} />
}

export const Charts = ({ days, keys = allKeys }: ChartsProps): ReactNode => {
  const texts = useTexts("insights", insights)
  return (
    <Loaded query={useMeasures(days, keys)}>
      {(measures) => (
        <div className="charts">
          {keys.map((key, i) => <Chart key={key} label={texts.measures[key]} measure={measures[i]!} />)}
          <AppChart days={days} />
        </div>
      )}
    </Loaded>
  )
}

const Retention = (): ReactNode => {
  const { code } = useLocale()
  const texts = useTexts("insights", insights)
  const api = useApi()
  const query = useQuery({
    queryKey: ["admin", "retention"],
    queryFn: () => {
      const start = Date.UTC(today().getUTCFullYear(), today().getUTCMonth() - retentionMonths + 1)
      const time = { startAt: new Date(start).toISOString(), endAt: today().toISOString() }
      return api.v1.admin.retention.create({ ...time, frequency: "month" })
    }
  })
  const month = (date: string): string => dateOf(date, code, { month: "short" })
  return (
    <Loaded query={query}>
      {(cohorts) => (
        <table className="cohorts">
          <thead>
            <tr>
              <th scope="col">{texts.joined}</th>
              {cohorts.map(({ period }) => <th key={period} scope="col">{month(period)}</th>)}
            </tr>
          </thead>
          <tbody>
            {cohorts.map(({ data, period }, at) => (
              <tr key={period}>
                <th scope="row">{month(period)}</th>
                {cohorts.slice(0, at).map((earlier) => <td key={earlier.period}>{" "}</td>)}
                {data.map(({ date, rate }) => (
                  <td key={date}>{rate === 0 ? "–" : rate.toLocaleString(code, { style: "percent" })}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </Loaded>
  )
}

export default function ChartsSection(): ReactNode {
  const { code } = useLocale()
  const texts = useTexts("insights", insights)
  const [days, setDays] = useState(30)
  return (
    <>
      <section className="admin-tools">
        <label className="admin-tool">
          {texts.period}
          <select className="input" value={days} onChange={({ target }) => setDays(Number(target.value))}>
            {lengths.map((length) => (
              <option key={length} value={length}>
                {length.toLocaleString(code, { style: "unit", unit: "day", unitDisplay: "long" })}
              </option>
            ))}
          </select>
        </label>
      </section>
      <Charts days={days} />
      <p className="quiet">{texts.utcDays}</p>
      <section className="setting">
        <h2>{texts.retention}</h2>
        <p className="quiet">{texts.retentionHint}</p>
        <Retention />
      </section>
    </>
  )
}
