/**
 * Operator commands for several datacenters on one machine. They cut and restore links, stop and start datacenters, and
 * control the members of each.
 */
import { Effect } from "effect"
import type { LocalDatacenter } from "./LocalDatacenter.ts"
import type { LocalDatacenters } from "./LocalDatacenters.ts"
import type { LocalSite } from "./LocalSite.ts"
import * as Operator from "./Operator.ts"

const HELP = `cut A B [--one-way]        cut the link between A and B, or only from A to B
heal A B                   restore the link; delayed data continues
stop-datacenter NAME       stop its members and servers
start-datacenter NAME      start it again, with the same addresses and data
add-cell                   add a cell to the site while the others run
split NAME                 give half of a cell's accounts to a new cell
NAME COMMAND               run one of these commands in that datacenter:
${Operator.HELP.split("\n").slice(0, 5).map((line) => `  ${line}`).join("\n")}
status                     show the datacenters, members and addresses
help                       show this help
quit                       stop everything`

const answer = (ok: boolean, text: string): Effect.Effect<Operator.Answer> => Effect.succeed({ ok, text })

/** Executes one command line. Never fails; the answer contains the error. */
export const execute = (local: LocalDatacenters, line: string): Effect.Effect<Operator.Answer> => {
  const [verb = "", ...rest] = line.trim().toLowerCase().split(/\s+/)
  if (verb === "help" || verb === "") return answer(true, HELP)
  if ((verb === "quit" || verb === "exit") && rest.length === 0) {
    return Effect.succeed({ ok: true, text: "stopping", quit: true })
  }
  if (verb === "status" && rest.length === 0) return Effect.sync(() => ({ ok: true, text: describe(local) }))
  if (verb === "cut" || verb === "heal") return changeLink(local, verb, rest)
  if (verb === "stop-datacenter" || verb === "start-datacenter") return changeDatacenter(local, verb, rest)
  if (verb === "add-cell" && rest.length === 0) return growSite(local, (site) => site.add(oneOfEach))
  if (verb === "split") return splitCell(local, rest)
  const datacenter = find(local, verb)
  return datacenter === undefined
    ? answer(false, `not understood: ${line.trim()}\n${HELP}`)
    : inDatacenter(datacenter, rest.join(" "))
}

const find = (local: LocalDatacenters, name: string | undefined): LocalDatacenter | undefined =>
  local.datacenters.find((datacenter) => datacenter.name === name)

const namesOf = ({ datacenters }: LocalDatacenters): ReadonlyArray<string> => datacenters.map(({ name }) => name)

const started = (start: Effect.Effect<LocalDatacenter, Error>): Effect.Effect<Operator.Answer> =>
  Effect.match(start, {
    onSuccess: (datacenter) => ({ ok: true, text: describeDatacenter(datacenter) }),
    onFailure: (error) => ({ ok: false, text: error.message })
  })

const oneOfEach = { runners: 1, fronts: 1 }

const growSite = (
  { site }: LocalDatacenters,
  grow: (site: LocalSite) => Effect.Effect<LocalDatacenter, Error>
): Effect.Effect<Operator.Answer> =>
  site === undefined
    ? answer(false, "these datacenters are not cells: start some with npm run cluster -- --cells 3")
    : started(grow(site))

const splitCell = (local: LocalDatacenters, [name, ...rest]: ReadonlyArray<string>): Effect.Effect<Operator.Answer> => {
  const cell = find(local, name)
  return cell === undefined || rest.length > 0
    ? answer(false, `"split" needs one of ${namesOf(local).join(", ")}`)
    : growSite(local, (site) => site.split(cell.name))
}

const changeLink = (
  local: LocalDatacenters,
  verb: "cut" | "heal",
  words: ReadonlyArray<string>
): Effect.Effect<Operator.Answer> => {
  const [from = "", to = "", option, ...rest] = words
  const isOneWay = verb === "cut" && option === "--one-way"
  const { network } = local
  const known = namesOf(local).includes(from) && namesOf(local).includes(to) && from !== to
  if (!known || rest.length > 0 || option !== undefined && !isOneWay) {
    return answer(
      false,
      `"${verb}" needs two of ${namesOf(local).join(", ")}${verb === "cut" ? ", and optionally --one-way" : ""}`
    )
  }
  return Effect.sync(() => {
    if (verb === "heal") network.heal(from, to)
    else network.cut(from, to, isOneWay)
    return { ok: true, text: describeLink(network, from, to) }
  })
}

const changeDatacenter = (
  local: LocalDatacenters,
  verb: "stop-datacenter" | "start-datacenter",
  [name, ...rest]: ReadonlyArray<string>
): Effect.Effect<Operator.Answer> => {
  const datacenter = find(local, name)
  if (datacenter === undefined || rest.length > 0) {
    return answer(false, `"${verb}" needs one of ${namesOf(local).join(", ")}`)
  }
  if (verb === "stop-datacenter") return Effect.as(datacenter.stop, { ok: true, text: `${datacenter.name} stopped` })
  return started(Effect.as(datacenter.start(), datacenter))
}

/** `quit` and `help` are excluded, since they concern all datacenters. */
const inDatacenter = (datacenter: LocalDatacenter, line: string): Effect.Effect<Operator.Answer> => {
  const cluster = datacenter.cluster()
  if (cluster === undefined) {
    return answer(false, `${datacenter.name} is stopped; start it with: start-datacenter ${datacenter.name}`)
  }
  return /^(add|stop|kill|pause|continue|status)\b/.test(line)
    ? Operator.execute(cluster, line)
    : answer(false, `not understood: ${datacenter.name} ${line}\n${HELP}`)
}

const describeLink = ({ isCut }: LocalDatacenters["network"], from: string, to: string): string => {
  const cuts = [[from, to], [to, from]].filter(([one, other]) => isCut(one!, other!)).map(([one, other]) =>
    `${one} → ${other}`
  )
  return `${from} – ${to}: ${cuts.length === 0 ? "open" : `cut ${cuts.join(" and ")}`}`
}

export const describeDatacenter = (datacenter: LocalDatacenter): string => {
  const cluster = datacenter.cluster()
  if (cluster === undefined) return `${datacenter.name}: stopped`
  return [
    `${datacenter.name}: ${datacenter.frontsUrl} (any of its fronts)`,
    `  Postgres  ${cluster.postgresUrl}`,
    `  Redis     ${cluster.redisUrl}`,
    `  NATS      ${cluster.natsUrl}`,
    ...cluster.members().map((member) => `  ${Operator.describe(member)}`)
  ].join("\n")
}

export const describe = (local: LocalDatacenters): string => {
  const datacenters = namesOf(local)
  const pairs = datacenters.flatMap((one, i) => datacenters.slice(i + 1).map((other) => [one, other] as const))
  return [
    ...local.datacenters.map(describeDatacenter),
    ...pairs.map(([one, other]) => describeLink(local.network, one, other))
  ].join("\n")
}
