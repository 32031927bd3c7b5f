/** Turns lists of queries into Grafana's JSON. */
import { VizLegendOptionsBuilder } from "@grafana/grafana-foundation-sdk/common"
import {
  DashboardBuilder,
  DashboardCursorSync,
  DatasourceVariableBuilder,
  RowBuilder
} from "@grafana/grafana-foundation-sdk/dashboard"
import { DataqueryBuilder } from "@grafana/grafana-foundation-sdk/prometheus"
import { PanelBuilder } from "@grafana/grafana-foundation-sdk/timeseries"

/** A graph over time. `queries` has PromQL by legend; `{{label}}` in a legend stands for the label's value. */
export type Panel = readonly [
  title: string,
  unit: "short" | "ops" | "s" | "bytes" | "Bps" | "percentunit",
  queries: Readonly<Record<string, string>>
]

export interface Dashboard {
  /** Names the file, and the dashboard's address in Grafana. */
  readonly name: string
  readonly title: string
  /** Panels by the title of their row. Three fit side by side. */
  readonly rows: Readonly<Record<string, ReadonlyArray<Panel>>>
}

/** The increase of a counter in a second, for each value of `labels`. */
export const rate = (counter: string, ...labels: ReadonlyArray<string>): string =>
  `sum${labels.length === 0 ? "" : ` by (${labels.join(", ")}) `}(rate(${counter}[$__rate_interval]))`

/** A quantile of a histogram, for each value of `labels`. */
export const quantile = (share: number, buckets: string, ...labels: ReadonlyArray<string>): string =>
  `histogram_quantile(${share}, ${rate(buckets, "le", ...labels)})`

/** The share of `hits` in both counters. */
export const hitShare = (hits: string, misses: string): string => `${rate(hits)} / (${rate(hits)} + ${rate(misses)})`

const datasource = { type: "prometheus", uid: "${prometheus}" }

const panelOf = ([title, unit, queries]: Panel) =>
  new PanelBuilder().title(title).unit(unit).min(0).span(8).height(8).datasource(datasource)
    .legend(new VizLegendOptionsBuilder().showLegend(true))
    .targets(
      Object.entries(queries).map(([legend, query], i) =>
        new DataqueryBuilder().refId(`Q${i + 1}`).expr(query).legendFormat(legend)
      )
    )

/** The file of a dashboard. */
export const fileOf = ({ name }: Dashboard): URL => new URL(`../../../config/dashboards/${name}.json`, import.meta.url)

/** The content of that file. */
export const jsonOf = ({ name, rows, title }: Dashboard): string => {
  const dashboard = new DashboardBuilder(title).uid(`rookery-${name}`).tags(["rookery"])
    .time({ from: "now-3h", to: "now" }).refresh("30s").tooltip(DashboardCursorSync.Crosshair)
    .withVariable(new DatasourceVariableBuilder("prometheus").label("Prometheus").type("prometheus"))
  let id = 0
  for (const [row, panels] of Object.entries(rows)) {
    dashboard.withRow(new RowBuilder(row).id(++id))
    for (const panel of panels) dashboard.withPanel(panelOf(panel).id(++id))
  }
  // JSON has no comments, so the first field says it.
  const description = "Generated from scripts/src/dashboards/Panels.ts by 'npm run dashboards'. Do not edit."
  return `${JSON.stringify({ description, ...dashboard.build() }, undefined, 2)}\n`
}
