/** The settings of a server with several datacenters. */
import { natsStreamReplicas } from "./ServerSettings.ts"
import { fraction, integer, optional, path, text } from "./Setting.ts"

export const datacenters = {
  topology: path("TOPOLOGY", {
    fallback: "single",
    allowed: "the name of a file in config/datacenters, without .json, or the absolute path of a .json file",
    pattern: /^([\w-]+|([A-Za-z]:)?[\\/].+\.json)$/,
    lengthMax: 4_096,
    doc: "The file that lists all datacenters, with their machine ids, username slots and addresses"
  }),
  datacenter: text("DATACENTER", {
    fallback: "home",
    allowed: "the name of a datacenter of the topology",
    pattern: /^[\w-]+$/,
    lengthMax: 100,
    doc: "The datacenter that this process runs in"
  }),
  linkCredentials: path("LINK_CREDENTIALS", {
    fallback: "",
    allowed: "the absolute path of a .json file, for a topology of several datacenters",
    pattern: /^([A-Za-z]:)?[\\/].+\.json$/,
    lengthMax: 4_096,
    doc: "Users and passwords for the links between datacenters"
  }),
  linkNatsConfig: path("LINK_NATS_CONFIG", {
    fallback: "",
    allowed: "the absolute path of a .conf file",
    pattern: /^([A-Za-z]:)?[\\/].+\.conf$/,
    lengthMax: 4_096,
    doc: "If set, `rookery start` runs the NATS server for the links, with this file. `datacenters grow` sets it"
  }),
  natsStreamReplicas,
  remoteContentCacheMax: integer("REMOTE_CONTENT_CACHE_MAX", 100, 100_000_000, {
    fallback: 500_000,
    doc:
      "Maximum number of remote posts whose content is cached. Each takes about 500 bytes. The least read ones are removed first"
  }),
  remoteContentCacheDays: integer("REMOTE_CONTENT_CACHE_DAYS", 0, 36_500, {
    fallback: 90,
    doc: "Days after which the content of a remote post is no longer cached"
  }),
  cellAccountsMax: integer("CELL_ACCOUNTS_MAX", 0, 2_000_000_000, {
    fallback: 0,
    doc: "Number of accounts at which this cell gets no more sign-ups, unless all open cells are full. 0 means no limit"
  }),
  remotePostDays: optional(
    fraction("REMOTE_POST_DAYS", 0, 36_500, {
      fallback: 7,
      doc:
        "Days for which rows of followed remote posts are kept. Other posts and all counters are fetched from their owners. 0 keeps everything"
    }),
    "7 in a new installation, 0 after an upgrade"
  ),
  remotePrefetchFollowers: integer("REMOTE_PREFETCH_FOLLOWERS", 1, 100_000_000, {
    fallback: 100,
    doc: "Local follower count at which the content of a remote author's posts is prefetched"
  }),
  remoteSearchDays: integer("REMOTE_SEARCH_DAYS", 0, 36_500, {
    fallback: 90,
    doc: "Days for which local search also finds remote posts; 0 means never"
  }),
  repairIntervalMillis: integer("REPAIR_INTERVAL_MILLIS", 1_000, 3_600_000, {
    fallback: 15_000,
    doc: "How often recent data is compared with each other datacenter, in milliseconds"
  }),
  tombstoneDays: integer("TOMBSTONE_DAYS", 7, 36_500, {
    fallback: 40,
    doc:
      "Days for which deletions are remembered, so that no late message restores a post. Must be the same in all datacenters"
  })
}
