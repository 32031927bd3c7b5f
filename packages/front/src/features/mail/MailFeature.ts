/** Mails that the server sends, and the owner's choice of a mail server. Other features queue the mails. */
import * as Jobs from "@rookery/observe/Jobs"
import { RateLimits } from "@rookery/store/admission/RateLimits"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { ProblemStore } from "@rookery/store/health/ProblemStore"
import { MailStore } from "@rookery/store/mail/MailStore"
import { SanctionStore } from "@rookery/store/moderation/sanctions/SanctionStore"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import * as PendingWork from "@rookery/store/PendingWork"
import { SignUpStore } from "@rookery/store/signUp/SignUpStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import type { Instance } from "../instance/Instance.ts"
import * as MailSender from "./MailSender.ts"
import * as Outlet from "./Outlet.ts"
import * as ServerRoutes from "./ServerRoutes.ts"

export interface Shared {
  readonly mails: MailStore["Service"]
  /** It sends only while `settings.mail` names a mail server. */
  readonly mailSender: MailSender.MailSender
}

type Stores = MailStore | OAuthStore | ProblemStore | RateLimits | SanctionStore | SignUpStore | StaffStore

export const make = (
  deps: Deps,
  instance: Instance
): Effect.Effect<Feature & { readonly outlet: Outlet.Outlet; readonly shared: Shared }, never, Scope.Scope | Stores> =>
  Effect.gen(function*() {
    const mails = yield* MailStore
    const problems = yield* ProblemStore
    const outlet = yield* Outlet.make(mails)
    const mailSender = yield* MailSender.start(
      {
        ...deps,
        mails,
        outlet,
        problems,
        signUps: yield* SignUpStore,
        sanctions: yield* SanctionStore,
        staff: yield* StaffStore,
        oauth: yield* OAuthStore
      },
      () => deps.settings.mail
    )
    yield* Jobs.start(
      { name: "problem-mails", everyMillis: 5_000, when: PendingWork.unmailedProblems },
      // Problems wait for a mail server.
      Effect.suspend(() => deps.settings.mail === undefined ? Effect.void : problems.queueMails)
    )
    const needs = { ...deps, instance, outlet, rateLimits: yield* RateLimits }
    return { routes: ServerRoutes.routes(needs), outlet, shared: { mails, mailSender } }
  })
