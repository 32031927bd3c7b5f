/** Records what blocks of work cost each subject, and compares the subjects. */
import { Effect } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import type { Goal, Report } from "../harness/Bench.ts"
import { microsOf } from "../harness/ProcessCpu.ts"
import { format } from "../harness/Table.ts"
import type { Counted } from "../million/Statements.ts"
import type { Subject } from "./Subjects.ts"

/** The cost of one unit of work, such as a post, with all that the subject did meanwhile. */
export interface Cost {
  /** CPU time of all processes. */
  readonly millis: number
  readonly postgresMillis: number
  readonly statements: number
  readonly buffers: number
}

export interface Block extends Cost, Pick<Counted, "heaviest"> {
  readonly work: string
  readonly subject: string
}

export type Ledger = Array<Block>
export type Part = Pick<Report<Ledger>, "data" | "goals" | "tables">

const sum = (values: ReadonlyArray<number>): number => values.reduce((a, b) => a + b, 0)

/** `effect` returns its units of work. */
export const record = Effect.fnUntraced(
  function*<E>(ledger: Ledger, work: string, subject: Subject, effect: Effect.Effect<number, E>) {
    const [[before, units, after], { heaviest, total }] = yield* subject.count(
      Effect.all([subject.cpu, effect, subject.cpu])
    )
    const byProcess = microsOf(before, after, units)
    const [millis, statements] = [sum(Object.values(byProcess)) / 1_000, total.statements / units]
    const [postgresMillis, buffers] = [byProcess["postgres"]! / 1_000, total.buffers / units]
    ledger.push({ work, subject: subject.name, millis, postgresMillis, statements, buffers, heaviest })
    yield* say(`${work}, ${subject.name}: ${format(millis)} ms, ${format(statements)} statements`)
  }
)

/** The order of each round. Each begins with the next subject, so that changes of the machine affect all. */
export const rounds = <A>(count: number, subjects: ReadonlyArray<A>): Array<Array<A>> =>
  Array.from({ length: count }, (_, round) => subjects.map((__, i) => subjects[(round + i) % subjects.length]!))

const blocksOf = (ledger: Ledger, work: string, subject: string): Ledger =>
  ledger.filter((block) => block.work === work && block.subject === subject)

export const mean = (ledger: Ledger, work: string, subject: string, of: keyof Cost = "millis"): number => {
  const blocks = blocksOf(ledger, work, subject)
  return sum(blocks.map((block) => block[of])) / blocks.length
}

const rangeOf = (values: ReadonlyArray<number>): string =>
  `${format(Math.min(...values))} to ${format(Math.max(...values))}`

/** Compares the CPU time of two subjects. Without `max`, it only reports. */
export const ratio = (ledger: Ledger, work: string, subject: string, baseline: string, max?: number): Goal => {
  const value = mean(ledger, work, subject) / mean(ledger, work, baseline)
  const others = blocksOf(ledger, work, baseline)
  const each = blocksOf(ledger, work, subject).map(({ millis }, round) => millis / others[round]!.millis)
  return {
    what: `${work}: ${subject} ÷ ${baseline}`,
    goal: max === undefined ? "" : `≤ ${max}`,
    measured: `${format(value)} (rounds: ${rangeOf(each)})`,
    isMet: max === undefined ? undefined : value <= max
  }
}

export const partOf = (title: string, ledger: Ledger, goals: ReadonlyArray<Goal>): Part => ({
  data: ledger,
  goals,
  tables: [{
    title,
    columns: ["", "", "CPU ms", "of that in Postgres", "statements", "buffers", "CPU ms of the rounds"],
    rows: [...Map.groupBy(ledger, ({ work }) => work)].flatMap(([work, blocks]) =>
      Array.from(Map.groupBy(blocks, ({ subject }) => subject), ([subject, own]) => [
        work,
        subject,
        ...(["millis", "postgresMillis", "statements", "buffers"] as const).map((of) => mean(own, work, subject, of)),
        rangeOf(own.map(({ millis }) => millis))
      ])
    )
  }]
})
