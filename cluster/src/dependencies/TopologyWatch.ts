/** Takes in the datacenters that an operator adds to the topology file while this process runs. */
import * as LinkCredentials from "@rookery/config/LinkCredentials"
import type { Configuration } from "@rookery/config/Load"
import * as TopologyFile from "@rookery/config/Topology"
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as GossipStore from "@rookery/datacenters/gossip/GossipStore"
import type { LinksNats } from "@rookery/datacenters/nats/LinksNats"
import * as StaleProcesses from "@rookery/datacenters/site/StaleProcesses"
import * as SplitSteps from "@rookery/datacenters/split/Steps"
import type { Linked } from "@rookery/datacenters/Topology"
import * as Jobs from "@rookery/observe/Jobs"
import { Effect } from "effect"

export interface Growing extends Linked, LinksNats {}

const readMillis = 2_000

const needsRestart = "it also changes the order, sites, machines or slots of known datacenters, which needs a restart"

const usersOf = (configuration: Configuration, names: ReadonlyArray<string>) =>
  Effect.mapBoth(LinkCredentials.load(configuration.linkCredentials, names), {
    onFailure: (reason) => `LINK_CREDENTIALS: ${reason}`,
    onSuccess: ({ others }) => others
  })

/** Adds what a datacenter needs for its part in a split. */
export const forSplit = (configuration: Configuration, linked: Growing): SplitSteps.Linked => ({
  ...linked,
  tryLink: (name) =>
    Effect.flatMap(
      usersOf(configuration, [name]),
      (users) => Effect.mapError(linked.tryUser(users[name]!), ({ reason }) => reason)
    )
})

/** Returns the datacenters of the file that this process does not know yet, with their links open. */
const readAdded = Effect.fnUntraced(function*(configuration: Configuration, { datacenters, open }: Growing) {
  const all = (yield* Effect.mapError(TopologyFile.load(configuration.topology), ({ reason }) => reason)).datacenters
  const added = all.slice(datacenters.names.length)
  if (added.length === 0) return added
  const next = all.some(({ name }) => name === configuration.datacenter)
    ? Datacenters.make(all, configuration.datacenter)
    : undefined
  if (next === undefined || !Datacenters.isExtendedBy(datacenters, next)) return yield* Effect.fail(needsRestart)
  const others = yield* usersOf(configuration, added.map(({ name }) => name))
  for (const { name } of added) yield* open(name, others[name]!)
  // The database never forgets a datacenter, so it hears of one only when all else has worked.
  yield* GossipStore.enable(next)
  return added
})

/** Runs until the scope closes. Returns the addresses by datacenter, which grow with the topology. */
export const start = Effect.fnUntraced(function*(configuration: Configuration, linked: Growing, processName: string) {
  const { datacenters } = linked
  const addresses = { fronts: new Array<ReadonlyArray<string>>(), media: new Array<string | undefined>() }
  const note = ({ fronts = [], media }: TopologyFile.Datacenter): void => {
    addresses.fronts.push(fronts)
    addresses.media.push(media?.replace(/\/$/, ""))
  }
  configuration.datacenters.forEach(note)

  const store = yield* StaleProcesses.make
  const reader = StaleProcesses.readerOf(processName)
  const report = Effect.suspend(() => store.saveReader(reader, datacenters.names.length))
  yield* Jobs.start({ name: "topology-report", everyMillis: StaleProcesses.readerMillis }, report)

  const add = Effect.fnUntraced(function*(datacenter: TopologyFile.Datacenter) {
    note(datacenter)
    linked.admit(datacenter.name)
    yield* Datacenters.add(datacenters, datacenter)
    yield* Effect.annotateLogs(Effect.logInfo("a datacenter was added"), { datacenter: datacenter.name })
  })
  yield* Jobs.start(
    { name: "topology", everyMillis: readMillis, isDelayed: true, failure: "the changed TOPOLOGY is not used yet" },
    Effect.gen(function*() {
      const added = yield* readAdded(configuration, linked)
      yield* Effect.forEach(added, add)
      if (added.length > 0) yield* report
    })
  )
  yield* SplitSteps.serve(forSplit(configuration, linked))
  return addresses
})
