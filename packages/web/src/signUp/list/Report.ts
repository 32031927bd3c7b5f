/** What the server says about a list of people, and the file of their links. */
import type { PeopleList } from "@rookery/domain/signUp/list/PeopleList"
import type { Problem } from "@rookery/domain/signUp/PersonalInvitations"
import { lineOf } from "@rookery/domain/tables/CsvWriter"

export const path = "personal_invitations"

export interface PersonalInvitation {
  readonly id: string
  readonly email: string
  readonly name: string
  readonly state: "expired" | "revoked" | "suspended" | "used_up" | "valid"
  readonly groupIds: ReadonlyArray<string>
  readonly acceptedBy?: { readonly username: string; readonly otherAddress: boolean }
  readonly url: string | null
  readonly undelivered: boolean
  readonly expiresAt: string
}

export interface Judged {
  readonly email: string
  readonly name: string
  readonly groups: ReadonlyArray<
    { readonly id: string; readonly username: string; readonly displayName: string; readonly moderated: boolean }
  >
  readonly groupsIgnored: boolean
  readonly member?: { readonly username: string; readonly refused: boolean } | null
  readonly problem: Problem | null
  readonly problemGroup: string | null
  readonly invitation: PersonalInvitation | null
}

export interface Report {
  readonly sendsMail: boolean
  readonly leftToday: number
  /** In the order of the list's `people`. */
  readonly people: ReadonlyArray<Judged>
}

export interface Outcome {
  readonly list: PeopleList
  readonly report: Report
  readonly isSent: boolean
}

/** For a mail merge or for printing. Excel reads UTF-8 only after a byte order mark. */
export const linksFile = (invitations: ReadonlyArray<PersonalInvitation>): string =>
  `\uFEFF${lineOf(["Email", "Name", "Link"])}${
    invitations.map(({ email, name, url }) => lineOf([email, name, url ?? ""])).join("")
  }`
