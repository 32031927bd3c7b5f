/** Finds or fetches Patroni, etcd and a complete PostgreSQL. It needs no root, and writes only to a cache folder. */
import { findBinary } from "@rookery/cluster/servers/Binaries"
import * as CondaForge from "@rookery/cluster/servers/CondaForge"
import { ensureServers, fetchPackages, libraryFolders, type Program } from "@rookery/cluster/servers/Debian"
import { DOWNLOADS } from "@rookery/cluster/servers/Downloads"
import { ServerError } from "@rookery/cluster/servers/ServerProcess"
import { Effect } from "effect"
import { execFile } from "node:child_process"
import { existsSync } from "node:fs"
import { join } from "node:path"
import { promisify } from "node:util"

export interface Programs {
  readonly patroni: Program
  /** The first number of Patroni's version. */
  readonly patroniMajor: number
  readonly etcd: Program
  /** The folder with `postgres`, `pg_basebackup` and `pg_rewind`. The embedded PostgreSQL lacks the last two. */
  readonly postgres: string
}

type Say = (line: string) => void

const run = promisify(execFile)
const debianPackages = ["patroni", "python3-etcd", "etcd-server"]

/** PostgreSQL refuses to run as root, so root uses the user `nobody`. */
export const uid: number | undefined = process.getuid?.() === 0 ? 65_534 : undefined

const orAdvise = <A>(server: string, advice: string, attempt: () => Promise<A>) =>
  Effect.tryPromise({
    try: attempt,
    catch: (cause) => new ServerError({ server, reason: advice, output: String(cause) })
  })

const findPatroniAndEtcd = async (say: Say): Promise<Pick<Programs, "etcd" | "patroni">> => {
  const [patroni, etcd] = [findBinary("patroni"), findBinary("etcd")]
  if (patroni !== undefined && etcd !== undefined) {
    return { patroni: { file: patroni, env: {} }, etcd: { file: etcd, env: {} } }
  }
  const root = join(DOWNLOADS, "patroni")
  if (!existsSync(root)) {
    say("Fetching Patroni and etcd from Debian (nothing is installed on the system)")
    await fetchPackages(debianPackages, root)
  }
  const env = {
    LD_LIBRARY_PATH: (await libraryFolders(root)).join(":"),
    PYTHONPATH: join(root, "usr/lib/python3/dist-packages")
  }
  return {
    patroni: { file: patroni ?? join(root, "usr/bin/patroni"), env },
    etcd: { file: etcd ?? join(root, "usr/bin/etcd"), env: {} }
  }
}

const findPostgres = async (say: Say): Promise<string> => {
  const installed = ["/usr/lib/postgresql/18/bin", "/usr/lib/postgresql/17/bin"]
    .find((folder) => existsSync(join(folder, "pg_rewind")))
  return installed ?? await CondaForge.ensure(CondaForge.POSTGRES, say)
}

/** Also says which versions it found. If something is missing, the error says what to install. */
export const ensure = Effect.fnUntraced(function*(say: Say) {
  if (process.platform !== "linux") {
    return yield* new ServerError({ server: "Patroni", reason: "this test needs Linux" })
  }
  const fromDebian = `Install with: sudo apt-get install ${debianPackages.join(" ")}`
  const { etcd, patroni } = yield* orAdvise("Patroni", `not found. ${fromDebian}`, () => findPatroniAndEtcd(say))
  const postgres = yield* orAdvise(
    "PostgreSQL",
    "not found. Put micromamba into PATH, or install the package postgresql-18 from the PostgreSQL project",
    () => findPostgres(say)
  )
  yield* ensureServers(["redis-server", "nats-server", "haproxy"], say)
  const asRoot = uid === undefined ? "" : `. For root, the user nobody must be able to read ${DOWNLOADS}`
  const versionOf = ({ env, file }: Program) =>
    orAdvise(file, `does not run. Patroni needs /usr/bin/python3${asRoot}`, async () => {
      const { stdout } = await run(file, ["--version"], { cwd: "/", env: { ...process.env, ...env }, uid, gid: uid })
      return stdout.split("\n")[0]
    })
  const versions = yield* Effect.forEach([patroni, etcd, { file: join(postgres, "postgres"), env: {} }], versionOf)
  say(versions.join("; "))
  const patroniMajor = Number.parseInt(versions[0]!.split(" ").at(-1)!)
  const programs: Programs = { etcd, patroni, patroniMajor, postgres }
  return programs
})
