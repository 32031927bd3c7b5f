/**
 * A scheduler that runs a limited number of a fiber's tasks in each turn of the event loop. Effect's own scheduler runs
 * all of them at once. When 1,700 idle actors closed in one turn, the process answered nobody for 40 to 70 ms.
 */
import { Layer, Scheduler } from "effect"
import { Sharding } from "effect/cluster"

/** Closing an actor takes about 40 µs (from 1,700 in 40 to 70 ms). */
const tasksMax = 64

interface Bucket {
  readonly priority: number
  readonly tasks: Array<() => void>
}

/** Each fiber has its own dispatcher, as in Effect. Lower priorities run first; equal priorities run in order. */
class FairDispatcher implements Scheduler.SchedulerDispatcher {
  private readonly buckets: Array<Bucket> = []
  private waiting = 0
  private turn: NodeJS.Immediate | undefined = undefined

  scheduleTask(task: () => void, priority: number): void {
    this.bucketOf(priority).tasks.push(task)
    this.waiting++
    this.turn ??= setImmediate(this.runTurn)
  }

  flush(): void {
    while (this.waiting > 0) this.run(this.waiting)
    clearImmediate(this.turn)
    this.turn = undefined
  }

  private readonly runTurn = (): void => {
    const count = Math.min(this.waiting, tasksMax)
    // Schedule the next turn before the tasks run, so that a task that throws does not stop the others.
    this.turn = this.waiting > count ? setImmediate(this.runTurn) : undefined
    this.run(count)
  }

  /** Tasks that are added meanwhile run in another turn, so that a fiber that yields lets others run first. */
  private run(count: number): void {
    for (let i = 0; i < count && this.waiting > 0; i++) this.take()()
  }

  private take(): () => void {
    const { tasks } = this.buckets[0]!
    const task = tasks.shift()!
    if (tasks.length === 0) this.buckets.shift()
    this.waiting--
    return task
  }

  private bucketOf(priority: number): Bucket {
    const after = this.buckets.findIndex((bucket) => bucket.priority >= priority)
    const at = after < 0 ? this.buckets.length : after
    const known = this.buckets[at]
    if (known?.priority === priority) return known
    const bucket: Bucket = { priority, tasks: [] }
    this.buckets.splice(at, 0, bucket)
    return bucket
  }
}

export const make = (): Scheduler.Scheduler => {
  const mixed = new Scheduler.MixedScheduler()
  return {
    executionMode: mixed.executionMode,
    shouldYield: (fiber) => mixed.shouldYield(fiber),
    makeDispatcher: () => new FairDispatcher()
  }
}

/** Effect's sharding with this scheduler for its own fibers, including the one that closes idle actors. */
export const sharding = Layer.provide(Sharding.layer, Layer.succeed(Scheduler.Scheduler, make()))
