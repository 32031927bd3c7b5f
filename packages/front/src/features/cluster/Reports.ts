/** Asks all processes of a cluster how they are, over the bus. */
import type { Bus, BusError } from "@rookery/bus/Bus"
import * as ClusterView from "@rookery/domain/cluster/ClusterView"
import * as Jobs from "@rookery/observe/Jobs"
import * as Vitals from "@rookery/observe/Vitals"
import type { ShardDirectory } from "@rookery/protocol/ShardDirectory"
import { Effect, Option, Schema, type Scope, Stream } from "effect"
import { randomUUID } from "node:crypto"

const questionSubject = "reports.wanted"
/** One for all askers, since the bus keeps a number for each subject that it has sent to. */
const reportSubject = "reports.given"

const Report = Schema.Struct({
  address: Schema.String,
  /** The shards that it believes to have. */
  shards: Schema.Array(Schema.Int),
  phase: Schema.optionalKey(ClusterView.Phase),
  /** Null before a runner's actors have started, and after they have ended. */
  figures: Schema.NullOr(ClusterView.Figures)
})
export type Report = typeof Report.Type

const decodeAnswer = Schema.decodeUnknownOption(
  Schema.fromJsonString(Schema.Struct({ question: Schema.String, report: Report }))
)

export interface Reporter {
  readonly address: string
  readonly version: string
  readonly directory: Pick<ShardDirectory, "holdsLock" | "shardCount">
  readonly isRunner?: boolean
  readonly phase?: () => ClusterView.Phase | undefined
}

export const own = (reporter: Reporter): Report => {
  const { address, directory, isRunner = false, version } = reporter
  const [figures, phase] = [Vitals.read(version), reporter.phase?.()]
  return {
    address,
    shards: Array.from({ length: directory.shardCount }, (_, i) => i + 1).filter(directory.holdsLock),
    ...phase && { phase },
    figures: isRunner && figures.runner === null ? null : figures
  }
}

/** Answers until the scope closes. */
export const serve = (bus: Bus["Service"], reporter: Reporter): Effect.Effect<void, never, Scope.Scope> => {
  const answer = (question: Uint8Array) =>
    bus.publish(
      reportSubject,
      Buffer.from(JSON.stringify({ question: Buffer.from(question).toString(), report: own(reporter) }))
    )
  return Jobs.start(
    { name: "cluster-reports", everyMillis: 500, isQuiet: true },
    Effect.scoped(Effect.flatMap(bus.subscribe(questionSubject, { bufferMax: 16 }), (deliveries) =>
      Jobs.listening(
        Stream.runForEach(deliveries, (delivery) => delivery._tag === "Message" ? answer(delivery.data) : Effect.void)
      )))
  )
}

/** Calls `onReport` for each answer until the scope closes. */
export const ask = (
  bus: Bus["Service"],
  onReport: (report: Report) => void
): Effect.Effect<void, BusError, Scope.Scope> => {
  const question = randomUUID()
  return Effect.andThen(
    bus.subscribe(reportSubject, {
      onDelivery: (delivery) => {
        if (delivery._tag !== "Message") return
        const answer = Option.getOrUndefined(decodeAnswer(Buffer.from(delivery.data).toString()))
        if (answer?.question === question) onReport(answer.report)
      }
    }),
    () => bus.publish(questionSubject, Buffer.from(question))
  )
}
