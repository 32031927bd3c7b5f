/** The sign-up page, in each mode. */
import * as SignUp from "@rookery/domain/signUp/SignUp"
import type { Words } from "@rookery/domain/words/Words"
import type { InvitedGroup } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as Proofs from "../../admission/Proofs.ts"
import type { Answer } from "../../http/Answer.ts"
import { type ApiError, ssoRequired } from "../../http/Errors.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import {
  documented,
  entrance,
  type Handler,
  open,
  type Request,
  type Route,
  route,
  withRateClass
} from "../../http/Route.ts"
import type { FrontSettings } from "../../Settings.ts"
import { hidden } from "../auth/AuthorizePages.ts"
import { goTo, headersOf } from "../auth/AuthorizeRoutes.ts"
import * as Rules from "../community/Rules.ts"
import * as AccountPages from "../logIn/AccountPages.ts"
import * as BrowserSession from "../logIn/BrowserSession.ts"
import * as Places from "../logIn/Places.ts"
import * as Requirement from "../logIn/sso/Requirement.ts"
import { html, inSentence, type Markup } from "../pages/Html.ts"
import { explain, invitationsPass } from "../pages/Refusals.ts"
import * as Cells from "./Cells.ts"
import { problemsOf } from "./FieldProblems.ts"
import * as InvitationLink from "./invitations/InvitationLink.ts"
import * as InviterFields from "./invitations/InviterFields.ts"
import * as Joining from "./Joining.ts"
import { makeJoin, type Needs } from "./SignUpRoutes.ts"
import * as StatusLink from "./StatusLink.ts"
import { notice } from "./StatusPages.ts"

/** How the log-in pages lead on. */
export interface Onward {
  readonly nextOf: (request: Request) => string
  readonly waysFor: (request: Request, inviteCode: string, next: string) => Markup | undefined
  /** Opens the app for a new member. `headers` set the cookies. */
  readonly welcome: (next: string, headers: ReadonlyArray<string>) => Answer
}

const refusedPage = (settings: FrontSettings, words: Words, error: ApiError): Answer => {
  if (error.code === "sign_up_closed") return AccountPages.signUpClosed(settings, words)
  const texts = words.joining
  const [title, hint] = error === Joining.refusals.Blocked
    ? [texts.blockedNetwork, texts.blockedNetworkHint]
    : [error === Joining.refusals.NeedsInvitation ? texts.byInvitation : texts.badInvitation, texts.askForInvitation]
  // People open the link of their invitation again to get back in.
  const logIn = html`<p>${words.haveAccount} <a href="${AccountPages.logInPath}">${words.logIn}</a></p>`
  const needsNoLink = error === Joining.refusals.BadInvitation && Joining.modeOf(settings) !== "invitation"
  const wayIn = needsNoLink ? html`${words.newHere} <a href="${AccountPages.signUpPath}">${words.signUp}</a>` : hint
  const body = html`<p>${wayIn}</p>${logIn}<p><a href="/">${words.backTo(settings.title)}</a></p>`
  return notice({ settings, words }, title, body, { status: 403 })
}

/** For a link to groups with which nobody can sign up. Members can still use it. */
const membersOnlyPage = (settings: FrontSettings, words: Words, code: string, groups: ReadonlyArray<InvitedGroup>) => {
  const texts = words.joining
  const logIn = AccountPages.linkTo(AccountPages.logInPath, InvitationLink.joinPage(code))
  const body = html`<p>${inSentence(texts.willJoin, InviterFields.groupNames(words, groups))}</p>
<p><a class="way" href="${logIn}">${words.logIn}</a></p><p class="hint">${texts.noAccountsByLink}</p>`
  return notice({ settings, words }, texts.logInToJoin, body, { status: 403 })
}

const reasonField = (
  texts: Words["joining"],
  reason: string,
  problem: string | undefined
): Markup => html`<label for="reason">${texts.reason}</label>
<textarea id="reason" name="reason" rows="3" dir="auto" maxlength="${SignUp.reasonMax}">${reason}</textarea>
${problem === undefined ? html`` : html`<p class="error">${problem}</p>`}`

/** Shows what the person agrees to. Undefined if the server has neither rules nor documents. */
export const conditionsOf = (settings: FrontSettings, texts: Words["joining"]): Markup | undefined => {
  const rules = Rules.inForce(settings).map(({ hint, text }) =>
    html`<li dir="auto">${text}${hint === "" ? html`` : html`<p class="hint">${hint}</p>`}</li>`
  )
  const urls = settings.documentUrls?.()
  const links = (["terms", "privacy"] as const).flatMap((name) =>
    urls?.[name] ? [html`<p><a href="${urls[name]}" target="_blank">${texts[name]}</a></p>`] : []
  )
  if (rules.length + links.length === 0) return undefined
  return html`${rules.length === 0 ? html`` : html`<h2>${texts.rules}</h2><ol>${rules}</ol>`}${links}`
}

const readForm = Input.texts("username", "email", "password", "agreement", "reason", "invite_code")

const inputOf = (request: Request) => {
  const { agreement, email, invite_code: inviteCode, password, reason, username } = readForm(request.fields)
  const ticked = { agreement: agreement === "1", followsInviter: InviterFields.wantsToFollow(request) }
  return { username: username.trim(), email: email.trim(), password, reason, inviteCode, ...ticked }
}

const refuse = Effect.fnUntraced(function*(deps: Needs, request: Request, error: ApiError) {
  const words = wordsFor(request)
  const code = inputOf(request).inviteCode
  const needsAccount = deps.settings.isBackendOnly !== true &&
    (error.code === "sign_up_closed" || error === Joining.refusals.NeedsInvitation)
  const invitation = needsAccount && deps.joining ? yield* deps.joining.store.invitations.byCode(code) : undefined
  const groups = invitation?.state === "valid" ? yield* Joining.groupsOf(deps, invitation) : []
  return groups.length > 0
    ? membersOnlyPage(deps.settings, words, code, groups)
    : refusedPage(deps.settings, words, error)
})

/**
 * With an invitation of the staff, the form goes to this URL and counts as a log-in until it has shown the invitation.
 * So a class gets in even if strangers on its network have used up their sign-ups.
 */
const crowdQuery = "together"
const crowdUrl = `${AccountPages.signUpPath}?${crowdQuery}`

/** Where the operator has set one of the two limits, only a group's join link changes the class. */
const isForCrowd = (settings: FrontSettings, { invitation }: Joining.Terms): boolean =>
  Proofs.isOfStaff(invitation) && (invitation.group !== null || invitationsPass(settings))

type Refusal = Pick<AccountPages.SignUpPage, "headers" | "problem" | "problems" | "status">

const refusalOf = (words: Words, error: ApiError): Refusal => {
  const problems = problemsOf(words, error)
  const refusal = { status: error.status, headers: headersOf(error), problems }
  return Object.keys(problems).length > 0 ? refusal : { ...refusal, problem: explain(words, error) }
}

interface Visit {
  readonly request: Request
  readonly words: Words
  readonly browser: BrowserSession.BrowserSession
  /** Those of the invitation. */
  readonly groups: ReadonlyArray<InvitedGroup>
  readonly form: (refusal?: Refusal) => Answer
}

/** Runs `step` if the visitor may sign up, and otherwise says why not. */
const visit =
  (deps: Needs, { nextOf, waysFor }: Onward, step: (visit: Visit) => Effect.Effect<Answer, StoreError>): Handler =>
  (request) =>
    Effect.gen(function*() {
      const words = wordsFor(request)
      const texts = words.joining
      const { agreement, email, inviteCode, password, reason, username } = inputOf(request)
      const terms = yield* Joining.termsFor(deps, { address: request.address(), inviteCode })
      if (request.method === "POST" && request.rawQuery === crowdQuery && !isForCrowd(deps.settings, terms)) {
        return yield* Effect.fail(Joining.refusals.BadInvitation)
      }
      if (request.method !== "POST") yield* Proofs.ofInvitation(request, terms.invitation)
      const browser = yield* BrowserSession.read(deps, request)
      const inviter = yield* Joining.inviterOf(deps, terms.invitation)
      const groups = yield* Joining.groupsOf(deps, terms.invitation)
      // Somebody who logs in instead can use the invitation there.
      const next = groups.length > 0 ? InvitationLink.joinPage(inviteCode) : nextOf(request)
      const conditions = conditionsOf(deps.settings, texts)
      const form = (refusal: Refusal = {}) =>
        AccountPages.signUp(deps.settings, conditions ? { ...words, agreement: texts.agreement } : words, browser, {
          ...refusal,
          ...request.method === "POST" ? { username, email } : { email: terms.invitation?.invitee?.email ?? "" },
          // Another site must not tick the box, or choose the password.
          ...request.method === "POST" && BrowserSession.hasCsrfToken(browser, request)
            ? { password, hasAgreed: agreement }
            : {},
          action: isForCrowd(deps.settings, terms) ? crowdUrl : undefined,
          requiredProvider: Requirement.providerOf(deps)?.name,
          ways: waysFor(request, inviteCode, next),
          next,
          intro: html`${
            terms.invitation && InviterFields.intro(words, inviter, groups, Joining.displayNameOf(terms.invitation))
          }${terms.needsApproval ? html`<p class="note">${texts.byApproval}</p>` : undefined}`,
          more: html`${inviteCode === "" ? html`` : hidden("invite_code", inviteCode)}${
            terms.needsApproval ? reasonField(texts, reason, refusal.problems?.["reason"]) : html``
          }${InviterFields.choice(texts, inviter, request)}${conditions}`
        })
      return yield* step({ request, words, browser, groups, form })
    }).pipe(Effect.catchTag("ApiError", (error) => refuse(deps, request, error)))

export const routes = (deps: Needs, onward: Onward): ReadonlyArray<Route> => {
  const join = makeJoin(deps, "site")
  const submit = ({ browser, form, groups, request, words }: Visit) =>
    Effect.gen(function*() {
      if (!BrowserSession.hasCsrfToken(browser, request)) return form({ status: 403, problem: words.outdated })
      const { id, waitsFor } = yield* join(request, inputOf(request))
      const kind = waitsFor !== undefined && deps.joining ? "status" : "log-in"
      const place = Places.ofDevice(id, browser.device)
      const secret = yield* Cells.welcome(deps, { account: id, address: request.address(), place, access: { kind } })
      if (kind === "status") return goTo(secret, BrowserSession.rememberSignUp(deps, StatusLink.keyIn(secret)))
      const next = InvitationLink.groupPage(groups) ?? onward.nextOf(request)
      return onward.welcome(next, yield* BrowserSession.replaceLogin(deps, browser, secret))
    }).pipe(
      Effect.catchTag(
        "ApiError",
        (error) =>
          Effect.succeed(
            error.status === 403 && error !== ssoRequired
              ? refusedPage(deps.settings, words, error)
              : form(refusalOf(words, error))
          )
      )
    )
  const showing = route("GET", AccountPages.signUpPath, open, visit(deps, onward, ({ form }) => Effect.succeed(form())))
  const submitting = withRateClass("sign-up", route("POST", AccountPages.signUpPath, open, visit(deps, onward, submit)))
  return [
    documented(entrance(showing), {
      summary: "The sign-up page",
      input: readForm,
      ignored: ["username", "email", "password", "agreement"],
      answer: Output.page
    }),
    documented(
      { ...submitting, rateException: { url: crowdUrl, rateClass: "log-in" } },
      {
        summary: "The form of the sign-up page",
        input: [readForm, InviterFields.readForm, BrowserSession.readToken],
        answer: Output.page
      }
    )
  ]
}
