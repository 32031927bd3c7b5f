/** `cluster.json` describes a running local cluster for the CLI, for scripts and for people. */
import { Schema } from "effect"
import { join } from "node:path"
import * as StateFile from "./StateFile.ts"

const MemberEntry = Schema.Struct({
  /** Only with several datacenters. */
  datacenter: Schema.optionalKey(Schema.String),
  kind: Schema.Literals(["runner", "front"]),
  number: Schema.Int,
  pid: Schema.Int,
  /** Address for other members of the cluster. */
  address: Schema.String,
  /** Address for clients. A runner serves no clients, so it equals `opsUrl` there. */
  url: Schema.String,
  /** Address for operators: metrics and health. */
  opsUrl: Schema.String
})

/** One of several datacenters. `servers` is missing while it is stopped. */
const DatacenterEntry = Schema.Struct({
  name: Schema.String,
  /** URL that leads to any of its fronts. */
  frontsUrl: Schema.String,
  /** File with the environment of this datacenter for the CLI and other programs, as `NAME=value` lines. */
  envFile: Schema.String,
  servers: Schema.optionalKey(
    Schema.Struct({ postgresUrl: Schema.String, redisUrl: Schema.String, natsUrl: Schema.String })
  )
})

const ClusterEntry = Schema.Struct({
  pid: Schema.Int,
  /** The three URLs are missing if there are several datacenters. */
  postgresUrl: Schema.optionalKey(Schema.String),
  redisUrl: Schema.optionalKey(Schema.String),
  natsUrl: Schema.optionalKey(Schema.String),
  datacenters: Schema.optionalKey(Schema.Array(DatacenterEntry)),
  /** With cells: the address of all their fronts. */
  siteUrl: Schema.optionalKey(Schema.String),
  /** Accepts operator commands. The token goes into the `Authorization: Bearer` header. */
  control: Schema.Struct({ url: Schema.String, token: Schema.String }),
  members: Schema.Array(MemberEntry)
})
export type ClusterEntry = typeof ClusterEntry.Type

const pathIn = (folder: string): string => join(folder, "cluster.json")

/** Writes the file and returns its path. */
export const write = async (folder: string, entry: ClusterEntry): Promise<string> => {
  await StateFile.write(pathIn(folder), entry)
  return pathIn(folder)
}

export const remove = (folder: string): Promise<void> => StateFile.remove(pathIn(folder))

/** Undefined if no local cluster runs on this folder. */
export const read = (folder: string): Promise<ClusterEntry | undefined> => StateFile.read(pathIn(folder), ClusterEntry)
