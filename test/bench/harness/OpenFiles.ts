/** Checks that a process may open as many sockets as a bench needs. */
import { Effect } from "effect"
import { readFile } from "node:fs/promises"

/** Files for libraries, logs, epoll and the cluster's own sockets. */
const others = 500

/** Node raises its soft limit to the hard limit at startup. */
const limit = async (): Promise<number> => {
  const text = await readFile("/proc/self/limits", "utf8").catch(() => "")
  const soft = /^Max open files +(\d+)/m.exec(text)?.[1]
  return soft === undefined ? Number.POSITIVE_INFINITY : Number(soft)
}

/** Fails with instructions if the limit is too low. Members and child processes have the same limit as this process. */
export const requireOpenFiles = (sockets: number): Effect.Effect<void, Error> =>
  Effect.flatMap(Effect.promise(limit), (allowed) =>
    allowed >= sockets + others ? Effect.void : Effect.fail(new Error(
      `${sockets} sockets need ${sockets + others} open files, and this shell allows ${allowed}: run \`ulimit -n ${
        sockets + others
      }\` ` +
        "first (as root, or after raising nofile in /etc/security/limits.conf), or use fewer sockets"
    )))
