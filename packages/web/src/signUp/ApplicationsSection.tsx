/** The accounts that wait for a moderator's approval. */
import type { ReactNode } from "react"
import { Filters } from "../moderation/batches/Filters.tsx"
import { FoundAccounts } from "../moderation/batches/FoundAccounts.tsx"
import type { FoundAccount } from "../moderation/batches/Queries.ts"
import { moderationOf } from "../moderation/Texts.ts"
import { ask } from "../parts/Ask.tsx"
import { Empty } from "../parts/States.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import * as Times from "../words/Times.ts"
import { useLocale, useWords } from "../words/Words.ts"
import { HoldButton, HoldNotice } from "./Hold.tsx"
import { Entry, useChange } from "./Parts.tsx"
import { useSignUpTexts } from "./Texts.ts"

const Row = ({ confirmed, createdAt, email, id, inviteRequest, ip, username }: FoundAccount): ReactNode => {
  const { code, words } = useLocale()
  const { applications: texts } = useSignUpTexts()
  const change = useChange()
  const decide = (verb: "approve" | "reject") => () => void change("POST", `/api/v1/admin/accounts/${id}/${verb}`)
  const question = { text: texts.question(username), yes: texts.reject, no: words.cancel }
  const facts = [email, !confirmed && texts.unconfirmed, ip, Times.full(Date.parse(createdAt), code)]
  return (
    <Entry title={`@${username}`} text={inviteRequest ?? ""} facts={facts}>
      <button type="button" className="button button-accent" onClick={decide("approve")}>{texts.approve}</button>
      <button type="button" className="button" onClick={() => ask(question, decide("reject"))}>{texts.reject}</button>
    </Entry>
  )
}

export default function ApplicationsSection(): ReactNode {
  const { applications: texts } = useSignUpTexts()
  const { noPeople } = moderationOf(useWords())
  const { steps } = useTexts("admin", admin).checklist
  const empty = (
    <Empty title={texts.empty}>
      <a className="button" href="/admin/invitations">{steps.invite}</a>
    </Empty>
  )
  return (
    <>
      <HoldNotice />
      <Filters hasPosts={false} tools={<HoldButton />}>
        {(filter) => (
          <FoundAccounts
            filter={{ ...filter, status: "pending" }}
            empty={Object.keys(filter).length === 0 ? empty : <Empty title={noPeople} />}
          >
            {(applicants, checkboxOf) => applicants.map((one) => (
              <div key={one.id} className="batch-row" data-row>
                {checkboxOf(one)}
                <Row {...one} />
              </div>
            ))}
          </FoundAccounts>
        )}
      </Filters>
    </>
  )
}
