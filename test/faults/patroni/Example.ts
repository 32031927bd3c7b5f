/** Fills in the files of `cluster/deploy/patroni/` for three machines that are addresses on the loopback interface. */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { Effect } from "effect"
import assert from "node:assert/strict"
import { randomBytes } from "node:crypto"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { parseEnv } from "node:util"

export const addresses = { db1: "127.0.54.1", db2: "127.0.54.2", db3: "127.0.54.3" }
export type Name = keyof typeof addresses
export type Example = Effect.Success<ReturnType<typeof make>>

const read = (file: string): string =>
  readFileSync(new URL(`../../../cluster/deploy/patroni/${file}`, import.meta.url), "utf8")

export const make = Effect.fnUntraced(function*(folder: string, postgresPrograms: string) {
  // Free ports replace the usual ones.
  const ports = {
    5432: yield* findFreePort,
    8008: yield* findFreePort,
    2379: yield* findFreePort,
    2380: yield* findFreePort,
    5000: yield* findFreePort
  }
  const password = randomBytes(24).toString("hex")
  const valuesOf = (name: Name): Readonly<Record<string, string>> => ({
    NAME: name,
    ADDRESS: addresses[name],
    DB1: addresses.db1,
    DB2: addresses.db2,
    DB3: addresses.db3,
    NETWORK: "127.0.0.0/8",
    SUPERUSER_PASSWORD: password,
    REPLICATION_PASSWORD: password,
    API_PASSWORD: password,
    POSTGRES_PROGRAMS: postgresPrograms,
    POSTGRES_DATA: join(folder, name, "postgres"),
    ETCD_DATA: join(folder, name, "etcd"),
    // It would reset this computer.
    WATCHDOG: "off"
  })
  assert.deepEqual(Object.keys(valuesOf("db1")).sort(), Object.keys(parseEnv(read("machine.env.example"))).sort())
  const fill = (file: string, name: Name): string =>
    read(file)
      .replaceAll(/\b(?:5432|8008|2379|2380|5000)\b/g, (port) => String(ports[Number(port) as keyof typeof ports]))
      .replaceAll(
        /\$\{(\w+)\}/g,
        (_, key: string) => valuesOf(name)[key] ?? assert.fail(`${file}: ${key} has no value`)
      )
  return { fill, folder, password, ports }
})
