/** What the pages for signing up say about the person who sent the invitation. */
import type { Words } from "@rookery/domain/internal/words/Words"
import type { AccountRow } from "@rookery/store/internal/accounts/AccountStore"
import * as Input from "../../http/input/Input.ts"
import type { Request } from "../../http/Route.ts"
import { checkbox } from "../logIn/AccountPages.ts"
import { html, inSentence, type Markup } from "../pages/Html.ts"

export const readForm = Input.texts("follow_inviter")

/** The box is ticked at first. A form leaves it out if it is not. */
export const wantsToFollow = (request: Request): boolean =>
  request.method !== "POST" || readForm(request.fields).follow_inviter === "1"

const handleOf = ({ username }: AccountRow): Markup => html`<bdi dir="ltr">@${username}</bdi>`

/** Anybody can choose any display name, so the username stands beside it. */
const nameOf = (inviter: AccountRow): Markup =>
  inviter.displayName === ""
    ? handleOf(inviter)
    : html`<bdi class="name">${inviter.displayName}</bdi> (${handleOf(inviter)})`

export const intro = (texts: Words["joining"], inviter: AccountRow | undefined): Markup =>
  html`<p>${inviter === undefined ? texts.invited : inSentence(texts.invitedBy, nameOf(inviter))}</p>`

export const choice = (texts: Words["joining"], inviter: AccountRow | undefined, request: Request): Markup =>
  inviter === undefined
    ? html``
    : checkbox("follow_inviter", inSentence(texts.followInviter, handleOf(inviter)), wantsToFollow(request))
