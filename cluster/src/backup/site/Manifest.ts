/**
 * The backup of a site is a folder with an ordinary backup of each cell, and the manifest `site.json`, which lists the
 * backups. The manifest is written last and atomically, so the folder always holds a complete set.
 */
import * as TextFile from "@rookery/config/TextFile"
import * as Topology from "@rookery/config/Topology"
import { Effect, Option, Schema } from "effect"
import { createHash } from "node:crypto"
import { existsSync, statSync } from "node:fs"
import { rename, writeFile } from "node:fs/promises"
import { basename, isAbsolute, join } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"

const MAGIC = "rookery-site-backup"
const FORMAT = 1
/** The configuration of NATS grows with the cube of the number of cells. */
const MEGABYTES_MAX = 256

export const names = { complete: "site.json", incomplete: "site.incomplete.json" } as const

const staysInside = (path: string): boolean =>
  !isAbsolute(path) && !path.replaceAll("\\", "/").split("/").includes("..")

const Part = Schema.Struct({
  cell: Schema.String,
  /** The name of the cell's backup, in the manifest's folder. */
  file: Schema.String.check(Schema.makeFilter((file) => file === basename(file))),
  /** Equals `createdAt` in the backup's header, which distinguishes the file from other backups of the cell. */
  createdAt: Schema.String,
  shardsPerGroup: Schema.Int,
  /** A hash of the cell's NATS password, which distinguishes sites with equal names and topologies. */
  fingerprint: Schema.NullOr(Schema.String)
})
export type Part = typeof Part.Type

export const Files = Schema.Array(
  Schema.Struct({ path: Schema.String.check(Schema.makeFilter(staysInside)), text: Schema.String })
)

/** Part of the header of a scheduled backup. Cells make scheduled backups independently, without a manifest. */
export const Cell = Schema.Struct({
  name: Schema.String,
  datacenters: Schema.Array(Topology.Datacenter),
  shardsPerGroup: Schema.Int,
  fingerprint: Schema.NullOr(Schema.String),
  /** Whether the cell uses the embedded Postgres. */
  isEmbedded: Schema.Boolean,
  /** The cell's configuration files, with paths relative to the data folder. */
  files: Files
})
export type Cell = typeof Cell.Type

const Manifest = Schema.Struct({
  createdAt: Schema.String,
  datacenters: Schema.Array(Topology.Datacenter),
  parts: Schema.NonEmptyArray(Part),
  /** The site's configuration files, with paths relative to the data folder. */
  files: Files,
  /** In an encrypted backup, `files` is empty. This is their JSON, encrypted with age, in base64. */
  encryptedFiles: Schema.optionalKey(Schema.String)
})
export type Manifest = typeof Manifest.Type

const Envelope = Schema.Struct({ [MAGIC]: Schema.Int, sha256: Schema.Unknown, site: Schema.Unknown })

export const hashOf = (text: string): string => createHash("sha256").update(text).digest("hex")

/** Ignores whitespace and the order of keys, so that a reformatted manifest stays valid. */
const checksumOf = (site: unknown): string =>
  hashOf(
    JSON.stringify(site, (_, value: unknown) =>
      typeof value === "object" && value !== null && !Array.isArray(value)
        ? Object.fromEntries(Object.entries(value).toSorted(([one], [other]) => one < other ? -1 : 1))
        : value) ?? ""
  )

export const write = async (file: string, site: Manifest): Promise<void> => {
  const text = JSON.stringify({ [MAGIC]: FORMAT, sha256: checksumOf(site), site }, undefined, 2)
  // Mode 0600: the manifest has passwords.
  await writeFile(`${file}.part`, `${text}\n`, { mode: 0o600, flush: true })
  await rename(`${file}.part`, file)
}

export const isIn = (folder: string): boolean => Object.values(names).some((name) => existsSync(join(folder, name)))

/** Returns the path of the manifest. `path` is the folder of a backup, or a manifest. */
export const fileOf = (path: string): string => {
  if (!existsSync(path) || !statSync(path).isDirectory()) return path
  const complete = join(path, names.complete)
  const incomplete = join(path, names.incomplete)
  return !existsSync(complete) && existsSync(incomplete) ? incomplete : complete
}

export const read = Effect.fnUntraced(function*(file: string) {
  const refuse = (problem: string) => new AdminError({ message: `${file} ${problem}` })
  const text = yield* Effect.mapError(
    TextFile.read(file, MEGABYTES_MAX),
    (reason) => refuse(`cannot be read: ${reason}`)
  )
  const envelope = Option.getOrUndefined(Schema.decodeUnknownOption(Schema.fromJsonString(Envelope))(text))
  if (envelope === undefined) {
    return yield* refuse('is damaged, or is not the backup of a site. The backup of one cell is for "rookery restore"')
  }
  if (envelope[MAGIC] > FORMAT) return yield* refuse("comes from a newer Rookery: restore it with that version")
  if (envelope.sha256 !== checksumOf(envelope.site)) return yield* refuse("is damaged: its checksum is wrong")
  return yield* Effect.mapError(
    Schema.decodeUnknownEffect(Manifest)(envelope.site),
    () => refuse("is damaged: it has invalid content")
  )
})
