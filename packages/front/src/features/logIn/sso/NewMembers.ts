/** Makes an account for somebody who comes from the provider for the first time. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Provider } from "@rookery/store/logIn/LogInStore"
import type { Invitation } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as Proofs from "../../../admission/Proofs.ts"
import type { Watched } from "../../../cache/WatchedTables.ts"
import { type ApiError, staffOnly } from "../../../http/Errors.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import { documented, type Route } from "../../../http/Route.ts"
import { goTo, headersOf } from "../../auth/AuthorizeRoutes.ts"
import { contactOf } from "../../instance/InstanceJson.ts"
import { explain } from "../../pages/Refusals.ts"
import * as Cells from "../../signUp/Cells.ts"
import { problemsOf } from "../../signUp/FieldProblems.ts"
import * as InviterFields from "../../signUp/invitations/InviterFields.ts"
import { displayNameOf, groupsOf, inviterOf } from "../../signUp/Joining.ts"
import { makeJoin, usernameMax } from "../../signUp/SignUpRoutes.ts"
import * as Finish from "../Finish.ts"
import * as Owners from "../Owners.ts"
import * as Paths from "../Paths.ts"
import * as StepPages from "../StepPages.ts"
import * as Steps from "../Steps.ts"
import { afterSignUp } from "../WebLogInRoutes.ts"
import * as OpenId from "./OpenId.ts"
import type { Profile } from "./Profiles.ts"
import * as Requirement from "./Requirement.ts"

const readForm = Input.texts("username", "agreement")
const readKey = Input.tokens("key")

export type Needs =
  & { readonly ssoProvider: Watched<Provider | undefined> }
  & Finish.Needs
  & Parameters<typeof makeJoin>[0]

type Identity = Pick<OpenId.Person, "issuer" | "subject">

/** Returns false if another account of this datacenter has the identity. */
export const link = ({ oauth }: Needs, account: AccountId, person: Identity): Effect.Effect<boolean, StoreError> =>
  Effect.map(
    oauth.addMethod(account, {
      kind: "sso",
      name: person.issuer,
      secret: person.subject,
      handle: OpenId.handleOf(person),
      counter: 0,
      publicKey: null
    }),
    (result) => result === "Added"
  )

const suggestionOf = ({ email, username }: Profile): string =>
  (username || email).split("@")[0]!.normalize("NFKD").replaceAll(/\p{M}/gu, "").replaceAll(/\W+/g, "_")
    .slice(0, usernameMax)

/** The invitation with which a log-in began, if it is still valid. Without it, the person is a stranger like any other. */
export const invitationOf = (
  { joining }: Needs,
  { invitation: id = "" }: { readonly invitation?: string }
): Effect.Effect<Invitation | undefined, StoreError> =>
  id === ""
    ? Effect.undefined
    : Effect.map(joining.store.invitations.byId(BigInt(id)), (found) => found?.state === "valid" ? found : undefined)

const inviterFields = (deps: Needs, { request, words }: Finish.Visit, invitation: Invitation | undefined) =>
  Effect.zipWith(inviterOf(deps, invitation), groupsOf(deps, invitation), (inviter, groups) => ({
    intro: invitation && InviterFields.intro(words, inviter, groups, displayNameOf(invitation)),
    more: InviterFields.choice(words.joining, inviter, request)
  }))

/** Opens the page on which the person confirms a username. */
export const begin = (
  deps: Needs,
  { browser, request }: Finish.Visit,
  { issuer, subject }: Identity,
  profile: Profile,
  { invitation = "", to }: Steps.Step<"provider">["data"]
): Finish.Answering => {
  if (deps.settings.isBackendOnly === true) return Effect.fail(staffOnly)
  const { isEmailVerified } = profile
  // The person cannot correct an address that sign-up refuses, such as one of an internal host.
  const email = EmailAddress.isPublic(profile.email) ? profile.email : ""
  const data = {
    to,
    invitation,
    issuer,
    subject,
    username: suggestionOf(profile),
    email,
    isEmailVerified: String(isEmailVerified)
  }
  return Effect.gen(function*() {
    yield* Proofs.ofInvitation(request, yield* invitationOf(deps, data), Finish.roundTrip)
    const step = Steps.make("username", browser, null, data)
    // The step's key leads the browser to the cell that stores it, and that cell creates the account.
    const placed = deps.registry.site &&
      (yield* Cells.newAccountId(deps, (yield* invitationOf(deps, data))?.account))
    const key = yield* placed === undefined
      ? Steps.save(deps, step)
      : Owners.saveStep(deps, { account: placed, isRemote: !Cells.isHere(deps, placed) }, step)
    return goTo(Paths.withQuery(Paths.ssoSignUp, { key }))
  })
}

const isRequired = (deps: Needs): boolean => Requirement.providerOf(deps) !== undefined

const addressTaken = (deps: Needs, words: Finish.Visit["words"], email: string, provider: string): string =>
  isRequired(deps)
    ? `${words.steps.addressRefused(email, words.taken)} ${StepPages.howToLink(words, provider)}`
    : `${words.steps.addressTaken(email, provider)} ${words.steps.withoutPassword(words.forgot)}`

type Take = (visit: Finish.Visit, step: Steps.Step<"username">, provider: Provider) => Finish.Answering

const create = (deps: Needs): Take => {
  const join = makeJoin(deps)
  return Effect.fnUntraced(function*(visit, step, provider) {
    const { request, words } = visit
    const { data, key } = step
    // The person may have joined in another tab.
    if ((yield* Owners.ofHandle(deps, OpenId.handleOf(data))) !== undefined) {
      return StepPages.expired(deps.settings, words)
    }
    const help = words.steps.askStaff(contactOf(deps.settings))
    // The identity of somebody without an address who left during a sanction (accounts/OwnRemoval.ts).
    if ((yield* deps.joining.store.emailBlocks.ofHash(OpenId.handleOf(data))).length > 0) {
      return StepPages.stopped(deps.settings, words, 403, `${words.steps.mayNotJoin} ${help}`)
    }
    const username = readForm(request.fields).username.trim()
    const hasAgreed = readForm(request.fields).agreement === "1"
    const invitation = yield* invitationOf(deps, data)
    const member = {
      key,
      provider: provider.name,
      isRequired: isRequired(deps),
      username,
      hasAgreed,
      ...yield* inviterFields(deps, visit, invitation)
    }
    const again = (error: ApiError) => {
      const problems = problemsOf(words, error)
      const isAboutForm = "username" in problems || "agreement" in problems
      const reason = "email" in problems
        ? words.steps.addressRefused(data.email, problems["email"])
        : explain(words, error)
      const problem = problems["email"] === words.taken
        ? addressTaken(deps, words, data.email, provider.name)
        : `${reason} ${help}`
      const refusal = {
        status: error.status,
        headers: headersOf(error),
        ...(isAboutForm && !("email" in problems) ? {} : { problem })
      }
      return StepPages.username(deps.settings, words, { ...member, problems }, refusal)
    }
    const joined = yield* Effect.catchTag(
      join(request, {
        username,
        email: data.email,
        password: null,
        agreement: hasAgreed,
        inviteCode: invitation?.code,
        followsInviter: InviterFields.wantsToFollow(request),
        isVouchedFor: provider.admitsEverybody,
        isEmailVerified: data.isEmailVerified === "true"
      }),
      "ApiError",
      Effect.succeed
    )
    if ("_tag" in joined) return again(joined)
    // Nobody could ever log in to an account without its identity.
    const remove = deps.accounts.requestRemoval(joined.id)
    if (!(yield* Effect.tapError(link(deps, joined.id, data), () => remove))) {
      return yield* Effect.as(remove, StepPages.expired(deps.settings, words))
    }
    return yield* Finish.logIn(deps, visit, { key, data: { to: afterSignUp(data.to) } }, joined.id, Finish.byProvider)
  })
}

const stepRoute = (deps: Needs, method: "GET" | "POST", take: Take): Route =>
  Finish.pageRoute(
    deps,
    method,
    Paths.ssoSignUp,
    (visit) =>
      Effect.flatMap(Steps.find(deps, "username", visit.browser, readKey(visit.request.fields).key), (step) => {
        const provider = deps.ssoProvider.current()
        if (step === undefined) return Effect.succeed(Finish.withoutStep(deps, visit))
        return provider?.issuer !== step.data.issuer
          ? Effect.succeed(StepPages.expired(deps.settings, visit.words))
          : take(visit, step, provider)
      })
  )

/** A member who has not linked their identity yet learns that before they choose a name. */
const show = (deps: Needs): Take =>
  Effect.fnUntraced(function*(visit, { data, key }, { name }) {
    const { words } = visit
    const { email, username } = data
    const isTaken = email !== "" &&
      ((yield* deps.accounts.credentials(email)) !== undefined || (yield* Cells.hasAddressElsewhere(deps, email)))
    const invitation = yield* invitationOf(deps, data)
    yield* Proofs.ofInvitation(visit.request, invitation)
    const invited = yield* inviterFields(deps, visit, invitation)
    const refusal = isTaken ? { problem: addressTaken(deps, words, email, name) } : {}
    return StepPages.username(deps.settings, words, {
      key,
      provider: name,
      isRequired: isRequired(deps),
      username,
      ...invited
    }, refusal)
  })

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(stepRoute(deps, "GET", show(deps)), {
    summary: "The page on which somebody from the provider chooses a username",
    input: readKey,
    answer: Output.page
  }),
  documented(stepRoute(deps, "POST", create(deps)), {
    summary: "The form that makes an account for somebody from the provider",
    input: [readKey, readForm, InviterFields.readForm],
    answer: Output.page
  })
]
