/** The link of an invitation, and the pages to which it leads. */
import * as SignUp from "@rookery/domain/signUp/SignUp"
import type { InvitedGroup } from "@rookery/store/signUp/SignUpStore"
import { randomBytes } from "node:crypto"
import { invalid, withCode } from "../../../http/Errors.ts"
import type { FrontSettings } from "../../../Settings.ts"
import { signUpPath } from "../../logIn/AccountPages.ts"
import { withQuery } from "../../logIn/Paths.ts"

export const path = "/invite"

/** Shown as hexadecimal digits: chat programs cut other characters off the end of a link. */
const codeBytes = 12

export const newCode = (): string => randomBytes(codeBytes).toString("hex")

export const urlOf = ({ publicUrl }: FrontSettings, code: string): string => `${publicUrl}${path}/${code}`

export const tooMany = withCode(
  invalid(`You have ${SignUp.invitationsMax} valid invitations: revoke one first`),
  "limit_reached",
  SignUp.invitationsMax
)

export const signUpPage = (code: string): string => withQuery(signUpPath, { invite_code: code })

const joinPath = "/join"
const groupPrefix = "/groups/@"

/** A page of the web app, since only the app knows whether somebody is logged in. It sends visitors to `signUpPage`. */
export const joinPage = (code: string): string => withQuery(joinPath, { code })

/** The page that a new member with these groups sees first. */
export const groupPage = ([first]: ReadonlyArray<InvitedGroup>): string | undefined =>
  first && groupPrefix + first.username

export const leadsToGroup = (page: string): boolean => page.startsWith(groupPrefix) || page.startsWith(`${joinPath}?`)
