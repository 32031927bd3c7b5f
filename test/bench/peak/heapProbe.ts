/**
 * Preloaded into a measured server, also of a release. It joins the server's control group before the program allocates
 * memory, counts major collections, and answers the requests of `Heap.ts` on a Unix socket.
 */
import { writeFileSync } from "node:fs"
import { createServer } from "node:http"
import { constants, type PerformanceEntry, PerformanceObserver } from "node:perf_hooks"
import { getHeapSpaceStatistics, setFlagsFromString, writeHeapSnapshot } from "node:v8"
import type { HeapState } from "./Heap.ts"

const { ROOKERY_BENCH_CGROUP: processesFile, ROOKERY_BENCH_HEAP: socketPath } = process.env
// Threads and child processes load this file too.
delete process.env["ROOKERY_BENCH_HEAP"]

const oldBytes = (): number => getHeapSpaceStatistics().find((one) => one.space_name === "old_space")!.space_used_size

let [majors, promoted, lastOld, isForced] = [0, 0, 0, false]

/**
 * Makes V8 begin to mark at its next check, in increments as it does by itself. `gc()` would mark in a single pause.
 * The number is the percentage of the room to the next collection that must be used.
 */
const force = (isOn: boolean): void => {
  if (isOn !== isForced) setFlagsFromString(`--incremental-marking-hard-trigger=${isOn ? 1 : 0}`)
  isForced = isOn
}

const onCollection = (entry: PerformanceEntry): void => {
  const old = oldBytes()
  promoted += Math.max(0, old - lastOld)
  lastOld = old
  const { kind } = (entry as PerformanceEntry & { readonly detail: { readonly kind: number } }).detail
  if (kind !== constants.NODE_PERFORMANCE_GC_MAJOR) return
  majors++
  force(false)
}

if (socketPath !== undefined) {
  if (processesFile !== undefined) writeFileSync(processesFile, `${process.pid}`)
  new PerformanceObserver((list) => list.getEntries().forEach(onCollection)).observe({ type: "gc" })
  createServer((request, response) => {
    const [command, file] = request.url!.slice(1).split("?")
    if (command === "collect") force(true)
    if (command === "snapshot") writeHeapSnapshot(decodeURIComponent(file!))
    const { external, heapUsed, rss } = process.memoryUsage()
    response.end(JSON.stringify({ majors, promoted, external, heapUsed, rss, pid: process.pid } satisfies HeapState))
  }).listen(socketPath).unref()
}
