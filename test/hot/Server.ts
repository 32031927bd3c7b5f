/** A front, a runner and their jobs in this process. They run until the scope closes. */
import * as SearchAndTrends from "@rookery/cluster/jobs/SearchAndTrends"
import * as Front from "@rookery/front/Front"
import * as OtherDatacenters from "@rookery/front/OtherDatacenters"
import * as GraphJob from "@rookery/graph/jobs/GraphJob"
import * as Jobs from "@rookery/observe/Jobs"
import { sweep } from "@rookery/store/db/Sweep"
import { StoreError } from "@rookery/store/StoreError"
import * as NoSnapshots from "@rookery/testkit/NoSnapshots"
import { smtpSink } from "@rookery/testkit/servers/SmtpSink"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Cause, Effect, Layer } from "effect"
import * as Fronts from "../datacenters/inProcess/Fronts.ts"

const hour = 3_600_000
const trends = { searchIndexMillis: hour, trendsMillis: hour, trendsHalfLifeMillis: hour, trendsAccountsMin: 2 }

/**
 * With a plan for each statement of its triggers, a slice of 1,000 rows takes up to 2 s on an idle machine, and a busy
 * one can exceed the time limits. The hot and the aged tests judge rows and not time. So a request may take longer,
 * and a job gets further rounds after an operation's timeout, as it would on a real server.
 */
const requestMillisMax = 120_000
const repeatsMax = 2

const isTimeout = (error: unknown): boolean => error instanceof StoreError && Cause.isTimeoutError(error.cause)

const repeatAfterTimeouts = Layer.effect(
  Jobs.AroundRounds,
  Effect.gen(function*() {
    const around = yield* Jobs.AroundRounds
    return (name, round) =>
      around(name, round).pipe(
        Effect.tapError((error) => isTimeout(error) ? Effect.logWarning(`${name} timed out`, error) : Effect.void),
        Effect.retry({ while: isTimeout, times: repeatsMax })
      )
  })
)

export const start = Effect.fnUntraced(function*(databaseUrl: string) {
  const usual = yield* Fronts.settingsOf({
    PUBLIC_URL: "http://localhost:8080",
    SMTP_URL: (yield* smtpSink).url,
    SMTP_FROM: "no-reply@rookery.example"
  })
  const settings = { ...usual, limits: { ...usual.limits, requestMillisMax } }
  const services = yield* SearchAndTrends.layer(trends).pipe(
    Layer.provideMerge(TestCluster.layer({ databaseUrl, snapshots: NoSnapshots.layer })),
    Layer.provideMerge(repeatAfterTimeouts),
    Layer.build
  )
  const { port } = yield* Effect.gen(function*() {
    yield* GraphJob.start({ runAt: "off", followsMax: 1_000_000 })
    const housekeeping = sweep({ deletedContentHours: 0, notificationDays: 90 })
    yield* Jobs.start({ name: "housekeeping", everyMillis: hour }, housekeeping)
    return yield* Front.serve(settings, yield* OtherDatacenters.none)
  }).pipe(Effect.provideContext(services))
  return { url: `http://127.0.0.1:${port}`, settings, run: Effect.runPromiseWith(services) }
})

export type Server = Effect.Success<ReturnType<typeof start>>
