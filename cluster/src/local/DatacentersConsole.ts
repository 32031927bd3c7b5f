/** The operator's console for several datacenters on this machine. */
import { Effect } from "effect"
import type * as ClusterFile from "./ClusterFile.ts"
import type * as ControlServer from "./ControlServer.ts"
import * as DatacentersOperator from "./DatacentersOperator.ts"
import type * as LocalDatacenters from "./LocalDatacenters.ts"
import type { Answer } from "./Operator.ts"
import { memberEntry, startConsole } from "./OperatorConsole.ts"

const membersOf = (local: LocalDatacenters.LocalDatacenters) =>
  local.datacenters.flatMap((datacenter) =>
    (datacenter.cluster()?.members() ?? []).map((member) => ({ datacenter: datacenter.name, member }))
  )

const entryOf = (
  local: LocalDatacenters.LocalDatacenters,
  control: ControlServer.Control
): ClusterFile.ClusterEntry => ({
  pid: process.pid,
  control,
  ...local.site && { siteUrl: local.site.url },
  datacenters: local.datacenters.map((datacenter) => {
    const { envFile, frontsUrl, name } = datacenter
    const cluster = datacenter.cluster()
    if (cluster === undefined) return { name, frontsUrl, envFile }
    const { natsUrl, postgresUrl, redisUrl } = cluster
    return { name, frontsUrl, envFile, servers: { postgresUrl, redisUrl, natsUrl } }
  }),
  members: membersOf(local).map(({ datacenter, member }) => ({ datacenter, ...memberEntry(member) }))
})

/** A command of one word that a program adds to the console. */
export interface Command {
  readonly name: string
  readonly help: string
  readonly run: Effect.Effect<Answer>
}

const execute = (local: LocalDatacenters.LocalDatacenters, added: ReadonlyArray<Command>, line: string) => {
  const word = line.trim().toLowerCase()
  const help = added.map(({ help, name }) => `${name.padEnd(27)}${help}\n`).join("")
  return added.find(({ name }) => name === word)?.run ?? Effect.map(
    DatacentersOperator.execute(local, line),
    (answer) => word === "help" || word === "" ? { ...answer, text: help + answer.text } : answer
  )
}

/** `folder` gets `cluster.json`. */
export const start = (local: LocalDatacenters.LocalDatacenters, folder: string, added: ReadonlyArray<Command> = []) =>
  startConsole({
    folder,
    execute: (line) => execute(local, added, line),
    members: () => membersOf(local).map(({ datacenter, member }) => ({ name: `${datacenter} ${member.name}`, member })),
    entry: (control) => entryOf(local, control)
  })
