/** Reports, the work on them, their kept content, and keyword rules. */
import { MediaStore } from "@rookery/store/media/MediaStore"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { KeywordStore } from "@rookery/store/moderation/reports/KeywordStore"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../../Deps.ts"
import type { Feature } from "../../Feature.ts"
import type * as HeldPostFeature from "../held/HeldPostFeature.ts"
import * as AdminReportRoutes from "./AdminReportRoutes.ts"
import * as EvidenceFileRoutes from "./EvidenceFileRoutes.ts"
import * as KeywordRoutes from "./KeywordRoutes.ts"
import * as MastodonReportRoutes from "./MastodonReportRoutes.ts"
import * as ReportJobs from "./ReportJobs.ts"
import * as ReportJson from "./ReportJson.ts"
import * as ReportQueueRoutes from "./ReportQueueRoutes.ts"
import * as ReportRoutes from "./ReportRoutes.ts"

type Stores = FeatureLevelStore | KeywordStore | MediaStore | ModerationStore | PostStore | StaffStore

export const make = (deps: Deps & HeldPostFeature.Shared): Effect.Effect<Feature, never, Scope.Scope | Stores> =>
  Effect.gen(function*() {
    const needs = {
      ...deps,
      featureLevels: yield* FeatureLevelStore,
      keywords: yield* KeywordStore,
      moderation: yield* ModerationStore,
      objects: yield* MediaStore,
      posts: yield* PostStore,
      staff: yield* StaffStore
    }
    for (const kind of ["admin.report", "report.decision"] as const) {
      deps.notificationSubjects.provide(kind, (ids) => ReportJson.byIds(needs, ids))
    }
    yield* ReportJobs.start(needs)
    const modules = [
      ReportRoutes,
      AdminReportRoutes,
      ReportQueueRoutes,
      MastodonReportRoutes,
      EvidenceFileRoutes,
      KeywordRoutes
    ]
    return { routes: modules.flatMap(({ routes }) => routes(needs)) }
  })
