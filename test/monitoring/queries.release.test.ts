/** Checks alerts and dashboards against the metrics that the code registers, and with Prometheus' own `promtool`. */
import { assert, describe, it } from "@effect/vitest"
import { requireServer } from "@rookery/cluster/servers/Debian"
import * as Counters from "@rookery/observe/Counters"
import * as Metrics from "@rookery/observe/Metrics"
import { fileOf, jsonOf } from "@rookery/scripts/dashboards/Build"
import { dashboards } from "@rookery/scripts/dashboards/Panels"
import { Effect } from "effect"
import { spawnSync } from "node:child_process"
import { readdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { parse } from "yaml"
import * as Program from "../cluster/Program.ts"
import { eventMinute, historiesOf, incidents, singleEvents } from "./Incidents.ts"

interface Rule {
  readonly alert: string
  readonly expr: string
  readonly for?: string
  readonly labels: { readonly severity: string }
  readonly annotations: { readonly summary: string; readonly description: string }
}

const root = join(import.meta.dirname, "../..")
const ruleFiles = readdirSync(join(root, "config/alerts")).map((name) => join(root, "config/alerts", name))
const rules = ruleFiles.flatMap((file) => parse(readFileSync(file, "utf8")).groups).flatMap((
  group
): ReadonlyArray<Rule> => group.rules)
const graphs = dashboards.flatMap(({ rows }) => Object.values(rows).flat()).flatMap(([, , queries]) =>
  Object.entries(queries)
)

const labelsByMetric = new Map<string, ReadonlyArray<string>>([["up", []]])
for (const { kind, labels, name } of Counters.registered()) {
  if (kind === "histogram") labelsByMetric.set(`${name}_bucket`, [...labels, "le"])
  else labelsByMetric.set(name, labels)
}

const found = (text: string, pattern: RegExp): ReadonlyArray<string> =>
  Array.from(text.matchAll(pattern), ([, part]) => part!)

/** Asserts that the metrics of a query exist, and have the labels that it and its caption use. */
const assertReal = (query: string, caption: string): void => {
  const used = [
    ...found(query, /by \(([^()]*)\)/g).flatMap((list) => list.split(", ")),
    ...found(query, /[{,](\w+)[=!]/g),
    ...found(caption, /(?:\{\{|\$labels\.)(\w+)/g)
  ]
  const metrics = found(query, /\b(rookery_\w+|up\b)/g)
  assert.isNotEmpty(metrics, query)
  const labels = metrics.flatMap((name) => labelsByMetric.get(name) ?? assert.fail(`there is no metric ${name}`))
  assert.includeMembers([...labels, "instance", "job"], used, query)
}

/** Runs promtool on a file with this content. JSON is YAML too. */
const promtool = Effect.fnUntraced(function*(args: ReadonlyArray<string>, content: object) {
  const { file: prometheus } = yield* requireServer("prometheus")
  const file = join(yield* Program.folder, "input.yml")
  writeFileSync(file, JSON.stringify(content))
  const { error, status, stderr, stdout } = spawnSync(join(dirname(prometheus), "promtool"), [...args, file], {
    encoding: "utf8"
  })
  assert.strictEqual(status, 0, error?.message ?? stdout + stderr)
})

describe("alerts", () => {
  it("use real metrics and labels, and the guide says what each asks for", () => {
    const guide = readFileSync(join(root, "docs/operations/alerts.md"), "utf8")
    for (const { alert, annotations, expr, labels } of rules) {
      assertReal(expr, annotations.summary)
      assert.isNotEmpty(annotations.description, alert)
      assert.isTrue(guide.includes(`| \`${alert}\` | ${labels.severity} |`), alert)
    }
  })

  it("have limits below the last bucket, since no quantile can exceed that", () => {
    const histograms = {
      rookery_http_seconds: Metrics.httpSeconds,
      rookery_gossip_delay_seconds: Metrics.gossipDelaySeconds
    }
    for (const { expr } of rules.filter((rule) => rule.expr.includes("histogram_quantile"))) {
      const [, histogram] = Object.entries(histograms).find(([name]) => expr.includes(name))!
      assert.isBelow(Number(expr.split("> ")[1]), histogram.at("test").bounds.at(-1)!, expr)
    }
  })

  it.live("fire in their incident, and not in good times", () => {
    assert.hasAllKeys(incidents, rules.map(({ alert }) => alert))
    const tests = Object.entries(incidents).flatMap(([alert, all]) => [false, true].map((isBad) => ({
      interval: "1m",
      input_series: all.map(([series, good, bad]) => ({ series, values: isBad ? bad : good })),
      promql_expr_test: [{
        expr: `count(ALERTS{alertname="${alert}",alertstate="firing"})`,
        eval_time: "90m",
        exp_samples: isBad ? [{ labels: "{}", value: 1 }] : []
      }]
    })))
    return promtool(["test", "rules"], { rule_files: ruleFiles, evaluation_interval: "5m", tests })
  })

  it.live("for single events also see the first value of a series, and end in time", () => {
    const immediate = rules.filter((rule) => rule.for === undefined && /\b(increase|rate)\(/.test(rule.expr))
    assert.hasAllKeys(singleEvents, immediate.map(({ alert }) => alert))
    const tests = Object.entries(singleEvents).flatMap(([alert, { labels, metric, minutes, ...rest }]) =>
      historiesOf("isLate" in rest ? "_" : "0").map(({ count, fires, name, started }) => ({
        name: `${alert}: ${name}`,
        interval: "1m",
        input_series: [
          { series: `${metric}{${[...labels, `instance="a"`].join(",")}}`, values: count },
          { series: `rookery_process_start_time_seconds{instance="a"}`, values: started }
        ],
        promql_expr_test: [-5, 0, minutes - 5, minutes + 5].map((after) => ({
          expr: `count(ALERTS{alertname="${alert}",alertstate="firing"})`,
          eval_time: `${eventMinute + after}m`,
          exp_samples: fires && after >= 0 && after < minutes ? [{ labels: "{}", value: 1 }] : []
        }))
      }))
    )
    return promtool(["test", "rules"], { rule_files: ruleFiles, evaluation_interval: "5m", tests })
  }, 120_000)
})

describe("dashboards", () => {
  it.live("have valid queries over real metrics and labels", () => {
    for (const [legend, query] of graphs) assertReal(query, legend)
    const asRules = graphs.map(([, query], i) => ({
      record: `graph_${i}`,
      expr: query.replaceAll("$__rate_interval", "1m")
    }))
    return promtool(["check", "rules"], { groups: [{ name: "dashboards", rules: asRules }] })
  })

  it("are committed as their source describes them", () => {
    for (const dashboard of dashboards) {
      assert.isTrue(readFileSync(fileOf(dashboard), "utf8") === jsonOf(dashboard), "run `npm run dashboards`")
    }
  })
})
