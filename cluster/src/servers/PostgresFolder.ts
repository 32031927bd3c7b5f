/**
 * Manages the folder of an embedded PostgreSQL: its lock, its creation, and cleaning up after a crash.
 *
 * `data/` belongs to the server, `password` is the superuser's (mode 0600), `owner` names the Rookery process that uses
 * the folder, and `build` the programs that run it (`PostgresBuild.ts`).
 */
import { execFile } from "node:child_process"
import { chmod, chown, mkdir, mkdtemp, readFile, rename, rm, stat, writeFile } from "node:fs/promises"
import { join } from "node:path"
import { setTimeout as delay } from "node:timers/promises"
import { promisify } from "node:util"
import * as FolderGuards from "./FolderGuards.ts"
import { hasUserName, lendUserName } from "./Ownership.ts"
import * as Password from "./Password.ts"
import type { PostgresBinaries } from "./PostgresBinaries.ts"
import { isPostgresOf, startTime } from "./ProcessIdentity.ts"

/** Name of the superuser. */
export const USER = "rookery"

/** The user id of the server if this process is root. */
export const NOBODY = 65_534

const run = promisify(execFile)
const ORPHAN_LIMIT_MS = 30_000
const INIT_LIMIT_MS = 120_000

/**
 * Locks the folder for this process. Fails while another living process uses it. Returns a function that unlocks it.
 * The file `owner` is for earlier releases, and for systems without the kernel's lock.
 */
export const lockFolder = async (folder: string): Promise<() => Promise<void>> => {
  const file = join(folder, "owner")
  const [pid, started] = (await readOptional(file)).split(" ")
  if (pid !== undefined && started !== undefined && startTime(Number(pid)) === started) {
    throw new Error(`another Rookery (process ${pid}) uses ${folder}: stop it first`)
  }
  const lock = await FolderGuards.lock(folder)
  try {
    await writeWhole(file, `${process.pid} ${startTime(process.pid)}`)
  } catch (error) {
    await lock?.close()
    throw error
  }
  return async () => {
    try {
      await rm(file, { force: true })
    } finally {
      await lock?.close()
    }
  }
}

/** Replaces the folder `to` with a copy that no process has locked. */
export const copyFolder = async (from: string, to: string): Promise<void> => {
  await rm(to, { recursive: true, force: true })
  // Node's own `cp` does not keep the files' owner.
  await run("cp", ["-Rp", from, to])
  for (const file of ["owner", "data/postmaster.pid"]) await rm(join(to, file), { force: true })
}

/**
 * Returns the user id for the server. Undefined if this process is not root. Otherwise it is the owner of the existing
 * data, so that an ordinary user's folder stays theirs, or `unprivileged` if there is no data or root owns it.
 */
export const serverUid = async (folder: string, unprivileged: number): Promise<number | undefined> => {
  if (process.getuid?.() !== 0) return undefined
  const data = await stat(join(folder, "data")).catch(() => undefined)
  return data === undefined || data.uid === 0 ? unprivileged : data.uid
}

/**
 * Creates the database unless it exists. It uses a temporary name first, so that an interrupted run leaves no half-made
 * database.
 */
export const initialise = async (
  folder: string,
  binaries: PostgresBinaries,
  uid: number | undefined
): Promise<void> => {
  if (await stat(join(folder, "data")).catch(() => undefined)) return
  const draft = await mkdtemp(join(folder, "new-"))
  try {
    await writeFile(join(draft, "password"), await makePassword(folder), { mode: 0o600 })
    await mkdir(join(draft, "data"), { mode: 0o700 })
    if (uid !== undefined) await giveTo(uid, [draft, join(draft, "password"), join(draft, "data")])
    await runInitdb(draft, binaries, uid)
    await rename(join(draft, "data"), join(folder, "data"))
  } finally {
    await rm(draft, { recursive: true, force: true })
  }
}

const runInitdb = async (draft: string, { initdb }: PostgresBinaries, uid: number | undefined): Promise<string> => {
  const data = join(draft, "data")
  const args = initArguments(data)
  if (hasUserName()) return runAs(uid, data, initdb, args, INIT_LIMIT_MS)
  return runAs(uid, data, initdb, args, INIT_LIMIT_MS, await lendUserName(draft)).catch((cause: Error) => {
    throw new Error(`${cause.message}\nFor a user who is not in /etc/passwd, initdb needs libnss-wrapper`, { cause })
  })
}

/** Fails if the folder has no database, for example because its disk is not mounted. */
export const requireData = async (folder: string): Promise<void> => {
  await stat(join(folder, "data", "PG_VERSION")).catch((cause: unknown) => {
    throw new Error(`the database in ${folder} is missing`, { cause })
  })
}

/** The password of {@link USER}. */
export const readPassword = (folder: string): Promise<string> =>
  readFile(join(folder, "password"), "utf8").catch((cause: unknown) => {
    throw new Error(`${join(folder, "password")} is missing or not readable: the data beside it cannot be opened`, {
      cause
    })
  })

/**
 * Cleans up after a killed run. It stops a server that still runs, and waits for it. The lock file may contain a
 * process id that now belongs to another program, and then PostgreSQL refuses to start. So this writes our own id into
 * it, which PostgreSQL recognises as stale. The file must stay: PostgreSQL uses it to find backends that outlived their
 * server. Fails, and changes nothing, if the server runs in another container.
 */
export const recover = async (folder: string): Promise<void> => {
  const data = join(folder, "data")
  const file = join(data, "postmaster.pid")
  const lines = (await readOptional(file)).split("\n")
  const pid = Number(lines[0])
  const isInUse = Number.isSafeInteger(pid) && pid > 1 && startTime(pid) !== undefined
  if (isInUse && isPostgresOf(pid, data)) return stopOrphan(pid)
  await FolderGuards.requireNoPostgres(data)
  if (isInUse) await writeFile(file, [process.pid, ...lines.slice(1)].join("\n"))
}

const stopOrphan = async (pid: number): Promise<void> => {
  process.kill(pid, "SIGINT")
  const deadline = performance.now() + ORPHAN_LIMIT_MS
  while (startTime(pid) !== undefined) {
    if (performance.now() > deadline) throw new Error(`a PostgreSQL of an earlier run (process ${pid}) does not end`)
    await delay(10)
  }
}

/**
 * Path of the server's working folder, as the server sees it. On Linux the server then needs no access to the folders
 * above.
 */
export const folderSeenFrom = (folder: string): string => process.platform === "linux" ? "/proc/self/cwd" : folder

const initArguments = (data: string): ReadonlyArray<string> => {
  const seen = folderSeenFrom(data)
  return [
    "-D",
    seen,
    `--pwfile=${seen}/../password`,
    `--username=${USER}`,
    "--auth=scram-sha-256",
    "--encoding=UTF8",
    "--locale=C",
    "--locale-provider=builtin",
    "--builtin-locale=C.UTF-8"
  ]
}

const makePassword = async (folder: string): Promise<string> => {
  const password = Password.random()
  await writeWhole(join(folder, "password"), password)
  return password
}

const giveTo = async (uid: number, paths: ReadonlyArray<string>): Promise<void> => {
  for (const path of paths) await chown(path, uid, uid)
}

/** Runs one of PostgreSQL's programs, and returns its output. */
export const runAs = async (
  uid: number | undefined,
  cwd: string,
  file: string,
  args: ReadonlyArray<string>,
  limitMillis: number,
  moreEnv: Readonly<Record<string, string>> = {}
): Promise<string> => {
  const identity = uid === undefined ? {} : { uid, gid: uid }
  const env = { ...process.env, ...moreEnv, LC_ALL: "C", TZ: "UTC" }
  return (await run(file, args, { cwd, env, timeout: limitMillis, ...identity })).stdout
}

/** Writes a file atomically. It is private by default. */
export const writeWhole = async (file: string, text: string, mode: number = 0o600): Promise<void> => {
  const draft = `${file}.new-${process.pid}`
  await writeFile(draft, text, { mode })
  await chmod(draft, mode)
  await rename(draft, file)
}

export const readOptional = (file: string): Promise<string> => readFile(file, "utf8").catch(() => "")
