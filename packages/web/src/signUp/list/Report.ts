/** What the server says about a list of people, and the file of their links. */
import type { PeopleList } from "@rookery/domain/signUp/list/PeopleList"
import { lineOf } from "@rookery/domain/tables/CsvWriter"
import type { Entity } from "../../api/Api.ts"

export const path = "personal_invitations"

export type PersonalInvitation = Entity<"PersonalInvitation">

export type Judged = Report["people"][number]

export type Report = Entity<"InviteeReport">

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
