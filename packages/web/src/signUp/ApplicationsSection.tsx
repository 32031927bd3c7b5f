/** The accounts that wait for a moderator's approval. */
import { useInfiniteQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { listQuery, useAdmin } from "../api/Admin.ts"
import { ask } from "../parts/Ask.tsx"
import { PagedList } from "../parts/LongList.tsx"
import { Empty } from "../parts/States.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { Entry, useChange } from "./Parts.tsx"
import { useSignUpTexts } from "./Texts.ts"

interface Application {
  readonly id: string
  readonly username: string
  readonly email: string | null
  readonly confirmed: boolean
  readonly reason: string
  readonly ip: string | null
  readonly createdAt: string
}

const Row = ({ confirmed, createdAt, email, id, ip, reason, username }: Application): ReactNode => {
  const { code, words } = useLocale()
  const { applications: texts } = useSignUpTexts()
  const change = useChange()
  const decide = (verb: string) => () => void change("POST", `/api/v1/admin/accounts/${id}/${verb}`)
  const question = { text: texts.question(username), yes: texts.reject, no: words.cancel }
  const facts = [email, !confirmed && texts.unconfirmed, ip, Times.full(Date.parse(createdAt), code)]
  return (
    <Entry title={`@${username}`} text={reason} facts={facts}>
      <button type="button" className="button button-accent" onClick={decide("approve")}>{texts.approve}</button>
      <button type="button" className="button" onClick={() => ask(question, decide("reject"))}>{texts.reject}</button>
    </Entry>
  )
}

export default function ApplicationsSection(): ReactNode {
  const { applications: texts } = useSignUpTexts()
  const query = useInfiniteQuery({ ...listQuery<Application>(useAdmin(), "applications", {}), staleTime: 0 })
  const { steps } = useTexts("admin", admin).checklist
  const empty = (
    <Empty title={texts.empty}>
      <a className="button" href="/admin/invitations">{steps.invite}</a>
    </Empty>
  )
  return (
    <PagedList query={query} empty={empty}>
      {(application) => <Row key={application.id} {...application} />}
    </PagedList>
  )
}
