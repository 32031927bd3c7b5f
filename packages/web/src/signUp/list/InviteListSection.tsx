/** Invites the people of a list: paste or choose it, check each row, and send. */
import * as PeopleList from "@rookery/domain/internal/signUp/PeopleList"
import * as Personal from "@rookery/domain/internal/signUp/PersonalInvitations"
import { TableError } from "@rookery/domain/internal/tables/Records"
import { useInfiniteQuery, useQueryClient } from "@tanstack/react-query"
import { MastoHttpError } from "masto"
import { type ReactNode, type SubmitEvent, useRef, useState } from "react"
import { listQuery, useAdmin } from "../../api/Admin.ts"
import { PagedList } from "../../parts/LongList.tsx"
import { prohibitionOf, reasonOf } from "../../parts/ReasonOf.ts"
import { Empty } from "../../parts/States.tsx"
import * as Times from "../../words/Times.ts"
import { useLocale } from "../../words/Words.ts"
import { LinkButtons } from "../LinkButtons.tsx"
import { Entry, ExpiryField, useChange } from "../Parts.tsx"
import { useSignUpTexts } from "../Texts.ts"
import { ListField } from "./ListField.tsx"
import { type Outcome, path, type PersonalInvitation, type Report } from "./Report.ts"
import { ReportView } from "./ReportView.tsx"

const Invited = ({ email, expiresAt, id, name, state, undelivered, url }: PersonalInvitation): ReactNode => {
  const { code } = useLocale()
  const { invitations: texts, list, until } = useSignUpTexts()
  const change = useChange()
  const states = { ...texts.states, used_up: list.accepted, valid: until(Times.full(Date.parse(expiresAt), code)) }
  return (
    <Entry
      title={name || email}
      text={undelivered ? list.undelivered : undefined}
      link={url ?? undefined}
      facts={[name !== "" && email, states[state]]}
    >
      {url !== null && <LinkButtons title={name || email} url={url} />}
      {state === "valid" && (
        <button
          type="button"
          className="button button-danger"
          onClick={() => void change("POST", `invitations/${id}/revoke`)}
        >
          {texts.revoke}
        </button>
      )}
    </Entry>
  )
}

const InvitedPeople = (): ReactNode => {
  const { invitations, list: texts } = useSignUpTexts()
  const query = useInfiniteQuery({ ...listQuery<PersonalInvitation>(useAdmin(), path, {}), staleTime: 0 })
  return (
    <section>
      <h2 className="section-title">{texts.earlier}</h2>
      <PagedList query={query} empty={<Empty title={invitations.empty} />}>
        {(invitation) => <Invited key={invitation.id} {...invitation} />}
      </PagedList>
    </section>
  )
}

export default function InviteListSection(): ReactNode {
  const { code, words: { notDone } } = useLocale()
  const { list: texts } = useSignUpTexts()
  const call = useAdmin()
  const queries = useQueryClient()
  const [text, setText] = useState("")
  const [outcome, setOutcome] = useState<Outcome>()
  const [problem, setProblem] = useState<string>()
  const [isBusy, setBusy] = useState(false)
  /** An answer about an earlier text must not offer to send that one. */
  const latest = useRef(text)

  const explain = (error: unknown): string => {
    if (error instanceof TableError) return error.problem === "quote" ? texts.openQuote(error.line) : texts.tooLong
    if (error instanceof PeopleList.SeveralAddressColumns) return `${texts.severalColumns} ${error.columns.join(", ")}`
    if (error instanceof MastoHttpError && error.statusCode === 413) return texts.tooLong
    return reasonOf(error) ?? prohibitionOf(error) ?? notDone
  }
  /** With `terms`, it sends the invitations. */
  const submit = async (typed: string, terms?: object): Promise<void> => {
    setProblem(undefined)
    setBusy(true)
    try {
      const list = PeopleList.read(typed)
      if (list.people.length + list.unread.length === 0) return setProblem(texts.nobody)
      if (list.people.length + list.unread.length > Personal.listMax) return setProblem(texts.tooLong)
      const people = list.people.map(({ email, groups, name }) => ({ email, groups, name }))
      const { data } = await call("POST", terms ? path : `${path}/preview`, { people, ...terms })
      if (terms || latest.current === typed) setOutcome({ list, report: data as Report, isSent: terms !== undefined })
      if (terms) await queries.invalidateQueries({ queryKey: ["admin"] })
    } catch (error) {
      setProblem(explain(error))
    } finally {
      setBusy(false)
    }
  }
  const change = (typed: string): void => {
    setText(latest.current = typed)
    setOutcome(undefined)
    setProblem(undefined)
  }
  const send = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    void submit(text, { expiresIn: new FormData(event.currentTarget).get("expires_in"), locale: code })
  }

  return (
    <>
      <section className="setting form">
        <p className="quiet">{texts.intro}</p>
        <ListField
          text={text}
          onType={change}
          onFile={(read) => (change(read), void submit(read))}
          onProblem={setProblem}
        >
          <button
            type="button"
            className={outcome === undefined ? "button button-main" : "button"}
            disabled={isBusy}
            onClick={() => void submit(text)}
          >
            {texts.check}
          </button>
        </ListField>
        {problem !== undefined && <p role="alert" className="field-error">{problem}</p>}
      </section>
      {outcome !== undefined && (
        <ReportView key={String(outcome.isSent)} {...outcome}>
          {(count) => (
            <form className="form" onSubmit={send}>
              <ExpiryField days={Personal.defaultDays} daysMax={Personal.daysMax} />
              <p className="form-actions">
                <button className="button button-main" disabled={isBusy}>{texts.send(count)}</button>
              </p>
            </form>
          )}
        </ReportView>
      )}
      {outcome?.isSent !== false && <InvitedPeople />}
    </>
  )
}
