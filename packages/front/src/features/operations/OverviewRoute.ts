/** What waits for the staff, in one response: the administration area asks for it once a minute. */
import * as Roles from "@rookery/domain/accounts/Roles"
import * as Problems from "@rookery/domain/health/Problems"
import { type Words, wordsIn } from "@rookery/domain/words/Words"
import { awayIn, type State } from "@rookery/observe/Dependencies"
import * as JobStates from "@rookery/observe/JobStates"
import { type OpenProblem, ProblemStore } from "@rookery/store/health/ProblemStore"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { SanctionStore } from "@rookery/store/moderation/sanctions/SanctionStore"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import { type Hold, SignUpStore } from "@rookery/store/signUp/SignUpStore"
import { WebhookStore } from "@rookery/store/webhooks/WebhookStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import * as Input from "../../http/input/Input.ts"
import type { Route } from "../../http/Route.ts"
import { moderating } from "../moderation/AdminAccess.ts"
import type { HeldQueue } from "../moderation/held/HeldQueue.ts"
import * as OperationsSchemas from "./OperationsSchemas.ts"

interface Needs extends Pick<Deps, "accounts"> {
  readonly heldQueue: HeldQueue
  readonly readiness: Effect.Effect<State>
}

export type Stores =
  | InstanceStore
  | ModerationStore
  | ProblemStore
  | SanctionStore
  | SignUpStore
  | StaffStore
  | WebhookStore

const newest = { before: undefined, after: undefined, limit: 100 }

const decode = Input.decoder(Schema.Struct({ language: Schema.optionalKey(Schema.String) }))

const doc = {
  summary: `What waits for my decision. Held posts, applications and appeals are counted up to ${newest.limit}`,
  input: decode,
  fields: { language: "The language of the texts of problems, such as `de`. Default: English" },
  answer: OperationsSchemas.Overview
}

const jobOf = ({ name, succeededAt, warning }: JobStates.State) => ({
  name,
  reason: warning?.reason ?? null,
  succeeded_at: succeededAt === 0 ? null : new Date(succeededAt).toISOString()
})

const holdOf = ({ endsAt, isActive, networks, surgeBeganAt }: Hold) => ({
  active: isActive,
  ends_at: endsAt.toISOString(),
  networks,
  surge_began_at: surgeBeganAt?.toISOString() ?? null
})

const problemIn = (words: Words) => (problem: OpenProblem) => {
  const { check, kind, since, subject } = problem
  return { check, kind, subject, since: since.toISOString(), ...Problems.describe(problem, words) }
}

export const make = (deps: Needs): Effect.Effect<Route, never, Stores> =>
  Effect.gen(function*() {
    const moderation = yield* ModerationStore
    const sanctions = yield* SanctionStore
    const { hold } = yield* SignUpStore
    const { search } = yield* StaffStore
    const webhooks = yield* WebhookStore
    const problems = yield* ProblemStore
    const { lastBackupAt } = yield* InstanceStore
    return moderating(deps, "GET", "overview", "admin:read", doc, (request, me, role) =>
      Effect.gen(function*() {
        const words = wordsIn((yield* decode(request.fields)).language)
        const decider = { by: me.id, role }
        const currentHold = yield* hold.current
        return Answer.json({
          reports: yield* moderation.openReportCount(me.id, role),
          held_posts: (yield* deps.heldQueue.page(newest, decider)).length,
          applications: (yield* search.find({ status: "pending" }, newest)).length,
          appeals: (yield* sanctions.appealed("pending", newest, decider)).length,
          ...(currentHold && { sign_up_hold: holdOf(currentHold) }),
          ...(Roles.isAtLeast(role, "admin") &&
            {
              problems: (yield* problems.open).map(problemIn(words)),
              last_backup_at: (yield* lastBackupAt)?.toISOString() ?? null,
              failing_jobs: JobStates.failing().map(jobOf),
              away: awayIn(yield* deps.readiness)
            }),
          ...(role === "owner" && { shut_off_webhooks: (yield* webhooks.all).filter((hook) => hook.shutOffAt).length })
        })
      }))
  })
