/**
 * Configures a NATS server that is linked to the servers of other datacenters. There is one account for the stream of
 * each datacenter. Every other server connects to its owner with a leaf connection. Another account is for the bus
 * within the datacenter.
 */
import * as linkNames from "./LinkNames.ts"

/**
 * Passwords for the account of one datacenter, by the datacenter that logs in. Its own entry is the owner's password.
 */
export type AccountPasswords = Readonly<Record<string, string>>

export interface NatsLinks {
  readonly own: string
  /** All datacenters, including its own. */
  readonly datacenters: ReadonlyArray<string>
  /**
   * By the datacenter that owns the account. A server gets all passwords of its own account, and only its own password
   * for the others.
   */
  readonly passwords: Readonly<Record<string, AccountPasswords>>
  /** Host and port where the servers of other datacenters connect. */
  readonly leafListen: string
  /**
   * Host and port that NATS advertises to the servers of other datacenters, which try it in addition to their
   * configured address. Use the address at which they reach this server. If each needs a different one, use an address
   * that refuses connections.
   */
  readonly leafAdvertise: string
  /** Host and port of the leaf connection to each other datacenter. For a cluster, several, separated by commas. */
  readonly leafRemotes: Readonly<Record<string, string>>
  /** If the datacenter has several servers. Each of them gets a configuration of its own. */
  readonly cluster?: {
    /** Differs for each server, and never changes. */
    readonly serverName: string
    /** Host and port where the other servers of this datacenter connect. */
    readonly listen: string
    /** That address of all of them. */
    readonly routes: ReadonlyArray<string>
    /** The same for all of them. */
    readonly password: string
  }
  /** The login of the bus. Undefined if the server is only for the links. */
  readonly busUser?: { readonly user: string; readonly password: string }
  /** Paths of PEM files, for clients, for leaf connections and within the cluster. */
  readonly tls?: { readonly cert: string; readonly key: string; readonly ca: string }
}

/** NATS' configuration is a superset of JSON, so quoted JSON strings are safe in it. */
const quote = (text: string): string => JSON.stringify(text)
const list = (items: ReadonlyArray<string>): string => `[${items.map(quote).join(", ")}]`

const permissions = ({ publish, subscribe }: linkNames.Permissions): string =>
  `permissions: { publish: { allow: ${list(publish)} }, subscribe: { allow: ${list(subscribe)} } }`

const userLine = (links: NatsLinks, origin: string, reader: string): string => {
  const password = links.passwords[origin]?.[reader]
  if (password === undefined) throw new RangeError(`there is no password for ${reader} in the account of ${origin}`)
  const may = origin === reader ? "" : `, ${permissions(linkNames.readerPermissions(origin, reader))}`
  return `      { user: ${quote(linkNames.user(origin, reader))}, password: ${quote(password)}${may} }`
}

/** In the owner's server, the account has all users and the stream. In the others, it has only their own user. */
const accountBlock = (links: NatsLinks, origin: string): string => {
  const isOwn = origin === links.own
  const users = (isOwn ? links.datacenters : [links.own]).map((reader) => userLine(links, origin, reader))
  return [
    `  ${linkNames.account(origin)} {`,
    ...(isOwn ? ["    jetstream: enabled"] : []),
    "    users: [",
    ...users,
    "    ]",
    "  }"
  ].join("\n")
}

const tlsBlock = ({ ca, cert, key }: NonNullable<NatsLinks["tls"]>): string =>
  `tls { cert_file: ${quote(cert)}, key_file: ${quote(key)}, ca_file: ${quote(ca)}, verify: true }`

const remoteLine = (links: NatsLinks, origin: string, addresses: string): string => {
  const password = links.passwords[origin]?.[links.own] ?? ""
  const login = [linkNames.user(origin, links.own), password].map(encodeURIComponent).join(":")
  const scheme = links.tls === undefined ? "nats-leaf" : "tls"
  const tls = links.tls === undefined ? "" : `, ${tlsBlock(links.tls)}`
  const urls = addresses.split(",").map((address) => `${scheme}://${login}@${address}`)
  return `    { urls: ${list(urls)}, account: ${linkNames.account(origin)}${tls} }`
}

const clusterLines = ({ cluster, own, tls }: NatsLinks): ReadonlyArray<string> =>
  cluster === undefined ? [] : [
    "cluster {",
    `  name: ${quote(own)}`,
    `  listen: ${quote(cluster.listen)}`,
    `  authorization { user: "route", password: ${quote(cluster.password)} }`,
    `  routes: ${list(cluster.routes.map((route) => `nats://route:${encodeURIComponent(cluster.password)}@${route}`))}`,
    ...(tls === undefined ? [] : [`  ${tlsBlock(tls)}`]),
    "}"
  ]

const accountLines = (links: NatsLinks) => links.datacenters.map((origin) => accountBlock(links, origin))

const remoteLines = (links: NatsLinks) => [
  "  remotes: [",
  ...Object.entries(links.leafRemotes).map(([origin, address]) => remoteLine(links, origin, address)),
  "  ]"
]

const accountsFile = "nats-accounts.conf"
const remotesFile = "nats-remotes.conf"

/** Returns the parts of the configuration that change with each new datacenter, by the names of their files. */
export const parts = (links: NatsLinks): Readonly<Record<string, string>> => ({
  [accountsFile]: `${accountLines(links).join("\n")}\n`,
  [remotesFile]: `${remoteLines(links).join("\n")}\n`
})

/**
 * Returns the text of the configuration file. It contains passwords. `storeFolder` is JetStream's data folder. With
 * `includesParts`, it needs the files of `parts` beside it.
 */
export const make = (links: NatsLinks, storeFolder: string, includesParts = false): string => {
  const { busUser, tls } = links
  const bus = busUser === undefined
    ? []
    : [`  BUS { users: [ { user: ${quote(busUser.user)}, password: ${quote(busUser.password)} } ] }`]
  return [
    `server_name: ${quote(links.cluster?.serverName ?? links.own)}`,
    ...clusterLines(links),
    `jetstream { domain: ${links.own}, store_dir: ${quote(storeFolder)} }`,
    "accounts {",
    ...bus,
    ...(includesParts ? [`  include ${quote(accountsFile)}`] : accountLines(links)),
    "}",
    // A silent connection counts as lost after two pings.
    'ping_interval: "5s"',
    "ping_max: 2",
    ...(tls === undefined ? [] : [tlsBlock(tls)]),
    "leafnodes {",
    `  listen: ${quote(links.leafListen)}`,
    "  reconnect: 1",
    // Without `advertise`, the server announces `listen`, even with `no_advertise` (until 2.15). Then every second
    // reconnect would bypass the proxy or load balancer that the others have configured.
    `  advertise: ${quote(links.leafAdvertise)}`,
    ...(tls === undefined ? [] : [`  ${tlsBlock(tls)}`]),
    ...(includesParts ? [`  include ${quote(remotesFile)}`] : remoteLines(links)),
    "}",
    ""
  ].join("\n")
}
