/** Every route, command, flag, setting and metric in `names.txt` keeps existing. Other people's programs use them. */
import { assert, describe, expect, it } from "@effect/vitest"
import { loadFor } from "@rookery/cluster/internal/commands/All"
import * as Derive from "@rookery/cluster/internal/programs/Derive"
import { load, settingsTable } from "@rookery/config/internal/Load"
import * as StreamNames from "@rookery/front/internal/features/streaming/StreamNames"
import * as Counters from "@rookery/observe/internal/Counters"
import * as FrontRoutes from "@rookery/testkit/internal/FrontRoutes"
import "@rookery/observe/internal/Metrics"
import { oldNamesOf } from "@rookery/observe/internal/OldNames"
import * as Prometheus from "@rookery/observe/internal/Prometheus"
import { ConfigProvider, Effect } from "effect"
import type { Command, HelpDoc } from "effect/cli"
import { readFileSync } from "node:fs"
import { fileURLToPath } from "node:url"

const file = fileURLToPath(new URL("./names.txt", import.meta.url))

const heading =
  `# What programs may rely on. "npm test -- test/releases/names -u" adds new names. Never remove one that was released.`

const defaults = Effect.provideService(load, ConfigProvider.ConfigProvider, ConfigProvider.fromEnv({ env: {} }))
const settings = Derive.front(await Effect.runPromise(defaults), "front")

const { api, pages } = FrontRoutes.make(settings, { files: [] })

/** Parameters are `*`, since their names mean nothing to a client. */
const routeNames = [...api, ...pages].map(({ method, pattern }) => `${method} ${pattern.replaceAll(/:\w+/g, "*")}`)

/** Effect offers a command's flags only as the data for its help. */
const helpOf = (command: Command.Command.Any) =>
  (command as unknown as { buildHelpDoc: (path: ReadonlyArray<string>) => HelpDoc.HelpDoc }).buildHelpDoc([])

const commandNames = (parent: string) => (command: Command.Command.Any): ReadonlyArray<string> => {
  const path = `${parent} ${command.name}`
  return [
    `command ${path}`,
    ...helpOf(command).flags.flatMap(({ aliases, name }) => [`--${name}`, ...aliases]).map((flag) =>
      `flag ${path} ${flag}`
    ),
    ...command.subcommands.flatMap(({ commands }) => commands).flatMap(commandNames(path))
  ]
}

const metricNames = () => {
  const rendered = new Set([...Prometheus.renderOwn().matchAll(/^# TYPE (\w+)/gm)].map(([, name]) => name))
  return [...Counters.registered()].flatMap(({ kind, labels, name }) =>
    [name, ...oldNamesOf("metrics", name)].filter((one) => rendered.has(one))
      .flatMap((one) => [`metric ${one} ${kind}`, ...labels.map((label) => `label ${one} ${label}`)])
  )
}

const current = [
  ...new Set([
    ...routeNames.map((name) => `route ${name}`),
    ...StreamNames.all.map((name) => `stream ${name}`),
    ...(await loadFor(undefined)).flatMap(commandNames("rookery")),
    ...settingsTable().flatMap(({ name }) => [name, ...oldNamesOf("settings", name)]).map((name) => `setting ${name}`),
    ...metricNames()
  ])
]

const listed = readFileSync(file, "utf8").split("\n").filter((line) => line !== "" && !line.startsWith("#"))

describe("the list of names", () => {
  it("has only names that still work", () => {
    const gone = listed.filter((name) => !current.includes(name))
    assert.deepStrictEqual(gone, [], "keep the old name too: see packages/observe/src/OldNames.ts")
  })

  it("has every name", async () => {
    // Updating the list must not remove a name, or the test above would pass afterwards.
    await expect(`${[heading, ...[...new Set([...listed, ...current])].sort()].join("\n")}\n`).toMatchFileSnapshot(file)
  })
})
