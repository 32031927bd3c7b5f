/**
 * Runs inside every measured process, so that the memory of the real process is measured. `--import` loads it before
 * the program. On SIGUSR2 it collects garbage and writes the remaining memory to a file. If profiling is on, the first
 * SIGWINCH starts a CPU profile and the next one writes it.
 */
import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs"
import { Session } from "node:inspector"
import { join } from "node:path"
import { setFlagsFromString } from "node:v8"
import { runInNewContext } from "node:vm"

const folder = process.env["ROOKERY_BENCH_PROBE"]

setFlagsFromString("--expose-gc")
const collect = runInNewContext("gc") as (options?: Readonly<Record<string, string>>) => void

/** Collects garbage as V8 does when memory runs out: it returns free pages to the system instead of keeping them. */
const giveBack = (): void => collect({ type: "major", execution: "sync", flavor: "last-resort" })

/** Milliseconds for finalizers, and for V8's threads that free pages. */
const settleMillis = 1_000

/** Writes a file atomically, since the reader waits for it to appear. */
const write = (name: string, content: string): void => {
  const file = join(folder!, name)
  writeFileSync(`${file}.part`, content)
  renameSync(`${file}.part`, file)
}

/** glibc gives every thread except the first its own arenas. They start at multiples of this size. */
const arenaBytes = 64n * 1024n * 1024n
const mapping = /^([0-9a-f]+)-[0-9a-f]+ (\S+) \S+ \S+ \S+ *(.*)$/

/** Returns what uses the resident pages of a mapping. */
const ownerOf = (start: bigint, rights: string, path: string): "malloc" | "arenas" | "files" | "mapped" => {
  if (path === "[heap]") return "malloc"
  if (path !== "" && !path.startsWith("[anon")) return "files"
  return start % arenaBytes === 0n && rights.startsWith("rw") ? "arenas" : "mapped"
}

/** Resident bytes by use, as Linux counts them. "mapped" is V8's heap and malloc's large blocks. */
const resident = (): Record<string, number> => {
  const bytes: Record<string, number> = { malloc: 0, arenas: 0, files: 0, mapped: 0 }
  let owner: ReturnType<typeof ownerOf> = "files"
  for (const line of readFileSync("/proc/self/smaps", "utf8").split("\n")) {
    const head = mapping.exec(line)
    if (head !== null) owner = ownerOf(BigInt(`0x${head[1]}`), head[2]!, head[3]!)
    else if (line.startsWith("Rss:")) bytes[owner]! += Number(line.slice(4, -2)) * 1024
  }
  return bytes
}

const measure = (): void => {
  // The second collection removes what finalizers have released.
  collect()
  collect()
  setTimeout(() => {
    collect()
    const rssWithFree = process.memoryUsage().rss
    giveBack()
    setTimeout(() => {
      const { arrayBuffers, external, heapUsed, rss } = process.memoryUsage()
      const known = { arrayBuffers, external, heapUsed, rss, rssWithFree, ...resident() }
      write(`memory-${process.pid}.json`, JSON.stringify(known))
    }, settleMillis)
  }, 100)
}

let session: Session | undefined

const profile = (): void => {
  if (session === undefined) {
    session = new Session()
    session.connect()
    session.post("Profiler.enable")
    session.post("Profiler.start")
    return
  }
  session.post("Profiler.stop", (_, result) => {
    write(`profile-${process.pid}.cpuprofile`, JSON.stringify(result?.profile))
    session?.disconnect()
    session = undefined
  })
}

if (folder !== undefined) {
  mkdirSync(folder, { recursive: true })
  process.on("SIGUSR2", measure)
  process.on("SIGWINCH", profile)
}
