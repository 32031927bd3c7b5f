/**
 * Tells a server from a clone of it. A cloned machine gets other network cards, and often another machine id. Host names
 * and virtual network cards do not count, since they change with each new container. A cloned container differs only in
 * that its data folder is a copy.
 */
import type { Configuration } from "@rookery/config/Load"
import { Effect } from "effect"
import { hash } from "node:crypto"
import { existsSync } from "node:fs"
import { readdir, readFile, realpath, stat, writeFile } from "node:fs/promises"
import { join } from "node:path"
import * as Derive from "../../programs/Derive.ts"

const CARDS = "/sys/class/net"
/** The `addr_assign_type` of an address that is neither random nor set by a program. */
const PERMANENT = "0"

/** Other systems than Linux lack these files, and some interfaces have no address. */
const textOf = (path: string): Promise<string> => readFile(path, "utf8").then((text) => text.trim(), () => "")

const hardwareAddresses = async (): Promise<ReadonlyArray<string>> => {
  const addresses: Array<string> = []
  for (const name of existsSync(CARDS) ? await readdir(CARDS) : []) {
    const card = join(CARDS, name)
    if (existsSync(join(card, "device")) && await textOf(join(card, "addr_assign_type")) === PERMANENT) {
      addresses.push(await textOf(join(card, "address")))
    }
  }
  return addresses
}

/**
 * Returns a hash for each network card, so that a machine stays the same when a card is added. Undefined for another
 * Postgres than the embedded one, which runners on many machines share.
 */
export const fingerprintsOf = (configuration: Configuration): Effect.Effect<ReadonlyArray<string> | undefined> =>
  Effect.promise(async () => {
    const { databaseFolder } = Derive.disks(configuration)
    if (databaseFolder === undefined) return undefined
    const common = [await realpath(databaseFolder), await textOf("/etc/machine-id")]
    const addresses = await hardwareAddresses()
    return (addresses.length === 0 ? [""] : addresses).map((address) => hash("sha256", [...common, address].join()))
  })

/** A file that contains its own time of creation. No tool that copies files can preserve that time. */
const originalIn = (dataDir: string): string => join(dataDir, "original-folder")

const createdAt = async (path: string): Promise<string> => String((await stat(path, { bigint: true })).birthtimeNs)

/** False for a new folder, which a container without a volume gets at each start. */
export const isCopiedFolder = (dataDir: string): Effect.Effect<boolean> =>
  Effect.promise(async () => {
    const noted = await textOf(originalIn(dataDir))
    return noted !== "" && noted !== await createdAt(originalIn(dataDir))
  })

/** Makes the folder an original. A runner of a cluster may have no data folder, or a read-only one. */
export const markFolder = (dataDir: string): Effect.Effect<void> =>
  Effect.ignore(
    Effect.tryPromise(async () => {
      const path = originalIn(dataDir)
      await writeFile(path, "")
      const time = await createdAt(path)
      await writeFile(path, time)
      // Where the system lacks times of creation, Node reports the time of the last change.
      if (time !== await createdAt(path)) await writeFile(path, "")
    }),
    { log: "Debug" }
  )
