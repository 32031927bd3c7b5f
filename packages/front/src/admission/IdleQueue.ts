/**
 * Runs a burst of small tasks in the time that requests leave. Tasks start in batches, and the next batch waits until
 * the event loop has been idle for a while. That also paces the work that follows from a task later, such as the
 * requests of a client that has reconnected. Without a burst, a task runs at once.
 *
 * Waiting tasks run round-robin by key, so a client with many tasks delays only itself.
 */

/** The next batch starts when the process has worked for at most this share of the time since the last batch. */
const busyMax = 0.7
/** A batch starts after this many milliseconds in any case, so that a busy process empties the queue too. */
export const pauseMillisMax = 50
const pollMillis = 2

export interface IdleQueue {
  /** The caller must bound the waiting tasks, and `task` must not throw. */
  readonly add: (key: string, task: () => void) => void
  /** The number of waiting tasks, in all or of one key. */
  readonly waiting: (key?: string) => number
}

export interface Options {
  readonly batchSize: number
  /** Whether earlier tasks still wait for another server. The process is idle then, but that server is not. */
  readonly isBehind?: () => boolean
}

export const make = (
  { batchSize, isBehind = () => false }: Options
): IdleQueue => {
  /** Waiting tasks by key. The first key is next; after its turn it moves to the end. */
  const tasks = new Map<string, Array<() => void>>()
  let waiting = 0
  let batchBegan = performance.eventLoopUtilization()
  let leftInBatch = batchSize

  /** Takes a place in the current batch, or in the next one if that is due. */
  const takePlace = (): boolean => {
    if (leftInBatch === 0) {
      const now = performance.eventLoopUtilization()
      const active = now.active - batchBegan.active
      const millis = active + now.idle - batchBegan.idle
      if (millis < pauseMillisMax && (active >= busyMax * millis || isBehind())) return false
      batchBegan = now
      leftInBatch = batchSize
    }
    leftInBatch--
    return true
  }

  const drain = (): void => {
    // The loop also visits the keys that it moves to the end.
    for (const [key, own] of tasks) {
      if (!takePlace()) return void setTimeout(drain, pollMillis)
      const task = own.shift()!
      waiting--
      tasks.delete(key)
      if (own.length > 0) tasks.set(key, own)
      task()
    }
  }

  return {
    add: (key, task) => {
      if (waiting === 0 && takePlace()) return task()
      const own = tasks.get(key) ?? []
      own.push(task)
      tasks.set(key, own)
      if (++waiting === 1) setTimeout(drain, pollMillis)
    },
    waiting: (key) => key === undefined ? waiting : tasks.get(key)?.length ?? 0
  }
}
