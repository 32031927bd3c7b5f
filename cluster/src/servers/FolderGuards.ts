/** Finds the other users of a folder through the kernel, since process ids mean nothing in another container. */
import { spawn } from "node:child_process"
import { once } from "node:events"
import { existsSync } from "node:fs"
import { type FileHandle, open, readdir } from "node:fs/promises"
import { connect } from "node:net"
import { join } from "node:path"
import { text } from "node:stream/consumers"
import { setTimeout as delay } from "node:timers/promises"
import { findBinary } from "./Binaries.ts"

/** How long a start waits for a server that may be stopping. */
const WAIT_MS = 5_000
const POLL_MS = 250

const awaitFree = async (folder: string, isFree: () => Promise<boolean>): Promise<void> => {
  const deadline = performance.now() + WAIT_MS
  while (!(await isFree())) {
    if (performance.now() > deadline) {
      throw new Error(`another Rookery or its PostgreSQL uses ${folder}, possibly in another container: stop it first`)
    }
    await delay(POLL_MS)
  }
}

/** Node has no flock(2). The lock belongs to the open folder, so it stays when the program `flock` has ended. */
const tryLock = async (flock: string, folder: string, { fd }: FileHandle): Promise<boolean> => {
  const child = spawn(flock, ["-n", "3"], { stdio: ["ignore", "ignore", "pipe", fd] })
  const [[code, signal], output] = await Promise.all([once(child, "close"), text(child.stderr!)])
  if (signal !== null) throw new Error(`${folder} could not be locked: flock ended with ${signal}`)
  // For a lock that is taken, flock prints nothing. A file system without locks must still be able to start.
  if (code === 1 && output === "") return false
  if (code !== 0) console.warn(`${folder} cannot be locked, so never start two servers on it: ${output.trim()}`)
  return true
}

/**
 * Locks the folder until the result is closed or this process ends. Fails if the lock stays taken. Returns undefined on
 * a system without `flock`, such as macOS; util-linux and BusyBox have it.
 */
export const lock = async (folder: string): Promise<FileHandle | undefined> => {
  const flock = process.platform === "linux" ? findBinary("flock") : undefined
  if (flock === undefined) return undefined
  const handle = await open(folder)
  try {
    await awaitFree(folder, () => tryLock(flock, folder, handle))
    return handle
  } catch (error) {
    await handle.close()
    throw error
  }
}

const isListening = (path: string): Promise<boolean> => {
  const socket = connect(path)
  return once(socket, "connect").then(() => true, (error: NodeJS.ErrnoException) => {
    if (error.code === "ECONNREFUSED" || error.code === "ENOENT") return false
    // The backlog of a paused server is full.
    if (error.code === "EAGAIN") return true
    throw error
  }).finally(() => socket.destroy())
}

/** Fails if a PostgreSQL keeps listening in its data folder. It can outlive its Rookery, and 0.7 takes no lock. */
export const requireNoPostgres = async (data: string): Promise<void> => {
  if (process.platform !== "linux" || !existsSync(data)) return
  await using handle = await open(data)
  // The real path may be too long for a socket.
  const shortPath = `/proc/self/fd/${handle.fd}`
  await awaitFree(data, async () => {
    const sockets = (await readdir(data, { withFileTypes: true })).filter((entry) => entry.isSocket())
    return !(await Promise.all(sockets.map(({ name }) => isListening(join(shortPath, name))))).includes(true)
  })
}
