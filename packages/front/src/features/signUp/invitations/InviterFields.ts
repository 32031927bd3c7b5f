/** What the pages for signing up say about an invitation: who sent it, and its groups. */
import type { Words } from "@rookery/domain/words/Words"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { InvitedGroup } from "@rookery/store/signUp/SignUpStore"
import * as Input from "../../../http/input/Input.ts"
import type { Request } from "../../../http/Route.ts"
import { checkbox } from "../../logIn/AccountPages.ts"
import { html, inSentence, type Markup } from "../../pages/Html.ts"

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

export const groupNames = ({ language }: Words, groups: ReadonlyArray<InvitedGroup>): Markup => {
  const names = groups.map(({ displayName, username }) => displayName || `@${username}`)
  return html`${
    new Intl.ListFormat(language.code).formatToParts(names).map(({ type, value }) =>
      type === "element" ? html`<strong><bdi class="name">${value}</bdi></strong>` : html`${value}`
    )
  }`
}

/** `name` is the one that the new account gets. */
export const intro = (
  words: Words,
  inviter: AccountRow | undefined,
  groups: ReadonlyArray<InvitedGroup>,
  name = ""
): Markup => {
  const texts = words.joining
  return html`<p>${inviter === undefined ? texts.invited : inSentence(texts.invitedBy, nameOf(inviter))}${
    groups.length === 0 ? undefined : html`<br>${inSentence(texts.willJoin, groupNames(words, groups))}`
  }${name === "" ? undefined : html`<br>${inSentence(texts.yourName, html`<bdi class="name">${name}</bdi>`)}`}</p>`
}

export const choice = (texts: Words["joining"], inviter: AccountRow | undefined, request: Request): Markup =>
  inviter === undefined
    ? html``
    : checkbox("follow_inviter", inSentence(texts.followInviter, handleOf(inviter)), wantsToFollow(request))
