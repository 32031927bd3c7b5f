/**
 * `rookery datacenters add`: adds datacenters to a folder with the files of the whole service. It has `topology.json`,
 * and for each datacenter a folder with its credentials and the configuration of its NATS server.
 */
import * as LinkCredentials from "@rookery/config/LinkCredentials"
import * as Topology from "@rookery/config/Topology"
import * as LinkNames from "@rookery/datacenters/nats/LinkNames"
import * as ServerConfiguration from "@rookery/datacenters/nats/ServerConfiguration"
import * as UsernameSlots from "@rookery/domain/accounts/UsernameSlots"
import { machineMax } from "@rookery/domain/ids/Snowflake"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Effect } from "effect"
import { randomBytes } from "node:crypto"
import { existsSync, readFileSync } from "node:fs"
import { posix, resolve } from "node:path"
import * as StateFile from "../../local/StateFile.ts"
import { AdminError } from "../AdminError.ts"
import * as FirstCell from "./FirstCell.ts"

/** In the addresses, `{name}` stands for the name of each new datacenter. */
export interface Wanted {
  readonly folder: string
  readonly names: ReadonlyArray<string>
  /** By default that of the last datacenter. */
  readonly site: string | undefined
  /** How many machine numbers each one gets. */
  readonly machines: number
  readonly nats: string
  readonly leaf: string
  readonly fronts: ReadonlyArray<string>
  readonly media: string | undefined
  /** The folder on their machines that has `ca.pem`, `cert.pem` and `key.pem` for NATS. */
  readonly tls: string | undefined
}

type Datacenters = ReadonlyArray<Topology.Datacenter>
type Credentials = LinkCredentials.LinkCredentials

const refuse = (message: string) => new AdminError({ message })

const lowestOutside = (taken: ReadonlyArray<UsernameSlots.Range>, count: number): UsernameSlots.Range | undefined =>
  [0, ...taken.map(({ last }) => last + 1)]
    .toSorted((a, b) => a - b)
    .map((first) => ({ first, last: first + count - 1 }))
    .find(({ first, last }) => last <= machineMax && taken.every((one) => one.last < first || one.first > last))

/** Returns a block of `count` machine numbers that no datacenter has, and if possible that none has had. */
const freeMachines = (datacenters: Datacenters, count: number): UsernameSlots.Range | undefined => {
  const taken = datacenters.map(({ machines }) => machines)
  const former = datacenters.flatMap(({ formerMachines }) => formerMachines ?? [])
  return lowestOutside([...taken, ...former], count) ?? lowestOutside(taken, count)
}

/** A server that was alone keeps the range of its topology if that has all its ids, and leaves room. */
const withItsIds = Effect.fnUntraced(function*(alone: Topology.Datacenter, usage: FirstCell.Usage, count: number) {
  const { formerMachines: _, ...rest } = alone
  const hasAll = alone.machines.first <= usage.lowest && usage.highest <= alone.machines.last
  return hasAll && freeMachines([alone], count) ? alone : { ...rest, ...yield* FirstCell.numbersFor(usage, count) }
})

/**
 * The first datacenters share the username slots. Later ones get none, since the names in a slot are given away. With
 * `usage`, the first datacenter is a server that has data already.
 */
export const extend = Effect.fnUntraced(function*(
  known: Datacenters,
  wanted: Omit<Wanted, "folder" | "tls">,
  usage: FirstCell.Usage | undefined
) {
  const founders = usage === undefined ? wanted.names : wanted.names.slice(0, 1)
  const slots = UsernameSlots.rangesOf(known.length > 0 ? known.map((one) => one.slots) : founders.map(() => undefined))
  const site = wanted.site ?? known.at(-1)?.site
  const all = usage === undefined
    ? [...known]
    : yield* Effect.forEach(known, (alone) => withItsIds(alone, usage, wanted.machines))
  for (const name of wanted.names) {
    if (all.some((one) => one.name === name)) return yield* refuse(`the topology has a datacenter ${name} already`)
    const machines = freeMachines(all, wanted.machines)
    if (machines === undefined) {
      return yield* refuse(
        `no ${wanted.machines} machine numbers in a row are free for ${name}: ask for fewer with --machines, or ` +
          (known.length === 1
            ? "run this with the settings of the server, so that it can see which numbers are in use"
            : "take numbers out of another datacenter's range")
      )
    }
    const own = (address: string) => address.replaceAll("{name}", name)
    all.push({
      name,
      ...site === undefined ? {} : { site },
      ...usage === undefined || all.length > 0 ? { machines } : yield* FirstCell.numbersFor(usage, wanted.machines),
      nats: { url: own(wanted.nats), leafUrl: own(wanted.leaf) },
      fronts: wanted.fronts.map(own),
      ...wanted.media === undefined ? {} : { media: own(wanted.media) }
    })
  }
  const text = JSON.stringify({ datacenters: all.map((one, i) => ({ ...one, slots: slots[i] ?? [] })) })
  return yield* Effect.mapError(Topology.parse(text), ({ reason }) => refuse(`the topology would be wrong: ${reason}`))
})

const secret = (): string => randomBytes(24).toString("hex")

/** Keeps the passwords that a datacenter has, and makes those that it lacks. */
const credentialsOf = (own: string, all: Datacenters, known: Partial<Credentials>): Credentials => {
  const userIn = (origin: string) => ({ user: LinkNames.user(origin, own), password: secret() })
  const others = all.filter(({ name }) => name !== own).map(({ name }) => [name, userIn(name)] as const)
  return { own: userIn(own), ...known, others: { ...Object.fromEntries(others), ...known.others } }
}

const hostsOf = (urls: string): Array<string> => urls.split(",").map((url) => url.replace(/^[a-z-]+:\/\//, ""))
const portOf = (host: string, fallback: number): string => /:(\d+)$/.exec(host)?.[1] ?? String(fallback)

const natsLinksOf = Effect.fnUntraced(
  function*({ name, nats }: Topology.Datacenter, all: Datacenters, credentials: ReadonlyMap<string, Credentials>) {
    const passwordsIn = (origin: string) =>
      Object.fromEntries(
        [...credentials].map((
          [reader, { others, own }]
        ) => [reader, (reader === origin ? own : others[origin]!).password])
      )
    const { ca, cert, key } = credentials.get(name)!.tls ?? {}
    const tls = ca === undefined || cert === undefined || key === undefined ? undefined : { ca, cert, key }
    if (tls === undefined && all.some((one) => one.nats!.leafUrl.startsWith("tls:"))) {
      return yield* refuse(
        `the links use TLS, so ${name} needs --tls, or "tls" with ca, cert and key in its links.json`
      )
    }
    const leaf = hostsOf(nats!.leafUrl)[0]!
    const links: ServerConfiguration.NatsLinks = {
      own: name,
      datacenters: all.map((one) => one.name),
      passwords: Object.fromEntries(all.map((one) => [one.name, passwordsIn(one.name)])),
      leafListen: `0.0.0.0:${portOf(leaf, 7_422)}`,
      leafAdvertise: leaf,
      leafRemotes: Object.fromEntries(
        all.filter((one) => one.name !== name).map((one) => [one.name, hostsOf(one.nats!.leafUrl).join(",")])
      ),
      ...tls === undefined ? {} : { tls }
    }
    return links
  }
)

const tlsIn = (folder: string) => ({
  ca: posix.join(folder, "ca.pem"),
  cert: posix.join(folder, "cert.pem"),
  key: posix.join(folder, "key.pem")
})

const jsonOf = (value: object): string => `${JSON.stringify(value, undefined, 2)}\n`

/** The datacenters that the folder has so far. */
export const readKnown = (folder: string): Effect.Effect<Datacenters, AdminError> => {
  const file = resolve(folder, "topology.json")
  return existsSync(file)
    ? Effect.mapBoth(Topology.load(file), {
      onFailure: ({ reason }) => refuse(`${file}: ${reason}`),
      onSuccess: ({ datacenters }) => datacenters
    })
    : Effect.succeed([])
}

const textOf = (file: string): string | undefined => existsSync(file) ? readFileSync(file, "utf8") : undefined

const runByStart = '# "rookery start" runs this server, and each new cell writes this file again.\n'

/** Whether `rookery start` runs the NATS server of a datacenter in the folder. */
export const runsNats = (folder: string, name: string): boolean =>
  textOf(resolve(folder, name, "nats.conf"))?.startsWith(runByStart) === true

/** Such a server is not the bus, and listens only at the address that the others use. */
const forStart = (links: ServerConfiguration.NatsLinks): string =>
  runByStart + ServerConfiguration.make({ ...links, leafListen: links.leafAdvertise }, ".")

interface Layout extends Pick<Wanted, "folder" | "tls"> {
  readonly runsNats: (name: string) => boolean
  /** New datacenters whose folder gets a copy of the topology. Those that have one keep it up to date. */
  readonly copies: ReadonlyArray<string>
}

/** Returns the texts of the files for `all`, by their paths. The topology comes last, so a failed write can be repeated. */
export const filesOf = Effect.fnUntraced(function*(wanted: Layout, known: Datacenters, all: Datacenters) {
  const inFolder = (...path: ReadonlyArray<string>) => resolve(wanted.folder, ...path)
  const credentials = new Map<string, Credentials>()
  for (const [i, { name }] of all.entries()) {
    const file = inFolder(name, "links.json")
    // A datacenter that was alone has no credentials yet. A split writes those of its new cell before the topology.
    const { tls: keptTls, ...users }: Partial<Credentials> = existsSync(file) || (i < known.length && known.length > 1)
      ? yield* LinkCredentials.read(file, known.map((one) => one.name).filter((other) => other !== name)).pipe(
        Effect.mapError((reason) => refuse(`${file} must be the LINK_CREDENTIALS of ${name}: ${reason}`))
      )
      : {}
    const isKept = i < known.length && users.own !== undefined
    const tls = isKept ? keptTls : wanted.tls === undefined ? undefined : tlsIn(wanted.tls)
    const kept = { ...users, ...tls && { tls } }
    credentials.set(name, credentialsOf(name, all, kept))
  }

  const files = new Map<string, string>()
  const topology = jsonOf({ datacenters: all })
  for (const [i, datacenter] of all.entries()) {
    const { name, nats } = datacenter
    const links = yield* natsLinksOf(datacenter, all, credentials)
    const [copy, natsFile] = [inFolder(name, "topology.json"), inFolder(name, "nats.conf")]
    files.set(inFolder(name, "links.json"), jsonOf(credentials.get(name)!))
    if (wanted.copies.includes(name) || existsSync(copy)) files.set(copy, topology)
    if (wanted.runsNats(name)) {
      files.set(natsFile, forStart(links))
      continue
    }
    for (const [file, text] of Object.entries(ServerConfiguration.parts(links))) files.set(inFolder(name, file), text)
    // Once the topology has the datacenter, this file is the operator's. Until then, only the password of its bus stays.
    if (i >= known.length || !existsSync(natsFile)) {
      const port = `port: ${portOf(hostsOf(nats!.url)[0]!, 4_222)}\n`
      const [, password = secret()] = /user: "bus", password: "(\w+)"/.exec(textOf(natsFile) ?? "") ?? []
      files.set(
        natsFile,
        port + ServerConfiguration.make({ ...links, busUser: { user: "bus", password } }, "/var/lib/nats", true)
      )
    }
  }
  return files.set(inFolder("topology.json"), topology)
})

/** Writes the files that differ, in order. Returns whether there were any. */
export const write = Effect.fnUntraced(function*(files: Iterable<readonly [string, string]>) {
  let hasChanged = false
  for (const [file, text] of files) {
    yield* Effect.tryPromise({
      try: async () => {
        if (textOf(file) === text) return
        await StateFile.writeText(file, text)
        hasChanged = true
      },
      catch: (cause) => refuse(`cannot write ${file}: ${reasonOf(cause)}`)
    })
  }
  return hasChanged
})

/**
 * Writes nothing unless all is right. Returns the new topology. `findUsage` is asked while the topology has no second
 * datacenter.
 */
export const add = Effect.fnUntraced(function*(
  wanted: Wanted,
  findUsage: Effect.Effect<FirstCell.Usage | undefined> = Effect.undefined
) {
  const known = yield* readKnown(wanted.folder)
  const topology = yield* extend(known, wanted, known.length < 2 ? yield* findUsage : undefined)
  const layout = { ...wanted, runsNats: (name: string) => runsNats(wanted.folder, name), copies: [] }
  yield* write(yield* filesOf(layout, known, topology.datacenters))
  return topology
})
