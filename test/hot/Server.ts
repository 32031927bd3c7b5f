/** A front, a runner and their jobs in this process. They run until the scope closes. */
import * as SearchAndTrends from "@rookery/cluster/internal/jobs/SearchAndTrends"
import * as Front from "@rookery/front/internal/Front"
import * as OtherDatacenters from "@rookery/front/internal/OtherDatacenters"
import * as GraphJob from "@rookery/graph/internal/jobs/GraphJob"
import * as Jobs from "@rookery/observe/internal/Jobs"
import { sweep } from "@rookery/store/internal/db/Sweep"
import * as NoSnapshots from "@rookery/testkit/internal/NoSnapshots"
import { smtpSink } from "@rookery/testkit/internal/servers/SmtpSink"
import * as TestCluster from "@rookery/testkit/internal/TestCluster"
import { Effect, Layer } from "effect"
import * as Fronts from "../datacenters/inProcess/Fronts.ts"

const hour = 3_600_000
const trends = { searchIndexMillis: hour, trendsMillis: hour, trendsHalfLifeMillis: hour, trendsAccountsMin: 2 }

export const start = Effect.fnUntraced(function*(databaseUrl: string) {
  const settings = yield* Fronts.settingsOf({
    PUBLIC_URL: "http://localhost:8080",
    SMTP_URL: (yield* smtpSink).url,
    SMTP_FROM: "no-reply@rookery.example"
  })
  const services = yield* Layer.build(
    Layer.provideMerge(SearchAndTrends.layer(trends), TestCluster.layer({ databaseUrl, snapshots: NoSnapshots.layer }))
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
