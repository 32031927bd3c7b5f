/**
 * A run keeps all cores busy with processes that wake each other up. Under Linux's policy for batch work, a process
 * that wakes up waits for the running one's turn to end. That saves about 5 % of the CPU time.
 */
import { findBinary } from "@rookery/cluster/servers/Binaries"
import { spawnSync } from "node:child_process"

/** Sets that policy for this process and those that it starts later. Without `chrt`, as on macOS, nothing changes. */
export const runAsBatch = (): void => {
  const chrt = findBinary("chrt")
  // If the system refuses, `chrt` says so, and the run only takes longer.
  if (chrt !== undefined) spawnSync(chrt, ["--batch", "--pid", "0", `${process.pid}`], { stdio: "inherit" })
}
