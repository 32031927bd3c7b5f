/**
 * Names and permissions on the NATS servers. Each datacenter owns one account. Every server has all accounts, and leaf
 * connections join them. Only the owner's server stores the stream.
 *
 * The clients and the generator of the servers' configuration share these names.
 */

export const stream = "GOSSIP"
export const toAll = "gossip.all"
export const toOne = (datacenter: string): string => `gossip.to.${datacenter}`
export const streamSubjects = [toAll, toOne("*")] as const

export const account = (origin: string): string => `DC_${origin}`

/** User names must be unique on a server, across all accounts. */
export const user = (origin: string, datacenter: string): string => `${origin}.${datacenter}`

/** Prefix of the subjects on which a datacenter gets answers. No other datacenter may subscribe or publish to it. */
export const inboxPrefix = (datacenter: string): string => `_INBOX_${datacenter}`

/** Returns the datacenter that owns this reply subject. Undefined if it is no inbox. */
export const asker = (reply: string | undefined): string | undefined =>
  /^_INBOX_([\w-]+)\.[\w.-]+$/.exec(reply ?? "")?.[1]

/**
 * The consumers of one reader. There are two, since a durable consumer on NATS server 2.9 can filter only one subject.
 */
export const consumers = (reader: string): ReadonlyArray<{ readonly name: string; readonly filter: string }> => [
  { name: `${reader}_all`, filter: toAll },
  { name: `${reader}_to`, filter: toOne(reader) }
]

export const question = (datacenter: string, kind: string): string => `ask.${datacenter}.${kind}`

/** Subject of a JetStream API call to the origin's server. It works from every datacenter. */
export const api = (origin: string, call: string, consumer: string): string =>
  `$JS.${origin}.API.CONSUMER.${call}.${stream}.${consumer}`

export interface Permissions {
  readonly publish: ReadonlyArray<string>
  readonly subscribe: ReadonlyArray<string>
}

/**
 * Permissions of another datacenter in the origin's account: it may read from its own two consumers, and send requests.
 * It cannot write to the stream, create or change consumers, answer for the origin, or read answers to others.
 * It can make the origin store that reader's own messages again, which only costs space, and the stream limits that.
 */
export const readerPermissions = (origin: string, reader: string): Permissions => ({
  publish: [
    question(origin, ">"),
    ...consumers(reader).flatMap(({ name }) => [
      api(origin, "INFO", name),
      api(origin, "MSG.NEXT", name),
      `$JS.ACK.${stream}.${name}.>`,
      // Newer servers put the domain and a hash of the account first: 2.14 with the feature flag `js_ack_fc_v2`.
      `$JS.ACK.${origin}.*.${stream}.${name}.>`
    ])
  ],
  subscribe: [`${inboxPrefix(reader)}.>`]
})
