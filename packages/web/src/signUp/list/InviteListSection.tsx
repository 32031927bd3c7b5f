/** Invites the people of a list: paste or choose it, check each row, and send. */
import type { Meaning } from "@rookery/domain/signUp/list/Headings"
import * as PeopleList from "@rookery/domain/signUp/list/PeopleList"
import * as Personal from "@rookery/domain/signUp/PersonalInvitations"
import { TableError } from "@rookery/domain/tables/Records"
import { type ReactNode, type SubmitEvent, useRef, useState } from "react"
import { useAdmin } from "../../api/Admin.ts"
import { codeOf, explainFailure } from "../../parts/ExplainFailure.ts"
import type { Keeper } from "../../unsent/Keeper.ts"
import { useKept } from "../../unsent/useKept.tsx"
import { useLocale } from "../../words/Words.ts"
import { ExpiryField } from "../Parts.tsx"
import { useSignUpTexts } from "../Texts.ts"
import { type ChosenGroup, ColumnChoices, GroupChoices } from "./Choices.tsx"
import { InvitedPeople } from "./InvitedPeople.tsx"
import { ListField } from "./ListField.tsx"
import { type Outcome, path } from "./Report.ts"
import { ReportView } from "./ReportView.tsx"

interface Draft {
  readonly text: string
  /** Those that the admin has chosen, for columns with these headings. They outlast a correction of the rows. */
  readonly columns?: { readonly headings: string; readonly meanings: ReadonlyArray<Meaning> }
  readonly groups: ReadonlyArray<ChosenGroup>
  readonly inviteMembers: boolean
}

/** Without a header, the first row stands for it. */
const headingsOf = ({ columns }: PeopleList.PeopleList): string =>
  columns.map(({ example, heading }) => heading || example).join("\n")

const listOf = ({ columns, text }: Draft): PeopleList.PeopleList => {
  const guessed = PeopleList.read(text)
  return columns?.headings === headingsOf(guessed) ? PeopleList.read(text, columns.meanings) : guessed
}

interface Progress {
  readonly list?: PeopleList.PeopleList | undefined
  readonly outcome?: Outcome | undefined
  readonly problem?: string
  readonly isBusy?: boolean
}

const useList = (send: Keeper["send"]) => {
  const { words } = useLocale()
  const { list: texts } = useSignUpTexts()
  const call = useAdmin()
  const [draft, setDraft] = useState<Draft>({ text: "", groups: [], inviteMembers: false })
  const [progress, setProgress] = useState<Progress>({})
  /** An answer about an earlier draft must not offer to send this one. */
  const latest = useRef(draft)

  const explain = (error: unknown): string => {
    if (error instanceof TableError) return error.problem === "quote" ? texts.openQuote(error.line) : texts.tooLong
    return codeOf(error) === "too_large" ? texts.tooLong : explainFailure(error, words)
  }
  /** With `terms`, it sends the invitations. */
  const submit = async (change: Partial<Draft>, terms?: object): Promise<void> => {
    const next = { ...latest.current, ...change }
    setDraft(latest.current = next)
    const forget = send()
    let list: PeopleList.PeopleList | undefined
    try {
      list = listOf(next)
      const count = list.people.length + list.unread.length
      if (count === 0) return setProgress({ problem: texts.nobody })
      if (count > Personal.listMax) return setProgress({ problem: texts.tooLong })
      if (PeopleList.lacksAddresses(list)) return setProgress({ list, problem: texts.chooseAddresses })
      setProgress(({ outcome }) => ({ list, outcome, isBusy: true }))
      const { data } = await call("POST", terms ? path : `${path}/preview`, {
        people: list.people.map(({ email, groups, name }) => ({ email, groups, name })),
        groupIds: next.groups.map(({ id }) => id),
        inviteMembers: next.inviteMembers,
        ...terms && { ...terms, exclusive: true }
      })
      const outcome = { list, report: data, isSent: terms !== undefined }
      if (terms) {
        forget(false)
        setProgress({ outcome })
      } else if (latest.current === next) setProgress({ list, outcome })
    } catch (error) {
      if (terms || latest.current === next) setProgress({ list, problem: explain(error) })
    }
  }
  const type = (text: string): void => {
    setDraft(latest.current = { ...latest.current, text })
    setProgress({})
  }
  return { ...progress, draft, submit, type, refuse: (problem: string) => setProgress({ problem }) }
}

export default function InviteListSection(): ReactNode {
  const { code } = useLocale()
  const { list: texts } = useSignUpTexts()
  const { attach, onChange, restored, send: keptSend, warning } = useKept("invite-list")
  const { draft, isBusy, list, outcome, problem, refuse, submit, type } = useList(keptSend)
  const send = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    void submit({}, { expiresIn: new FormData(event.currentTarget).get("expires_in"), locale: code })
  }
  const hasMembers = outcome?.report.people.some((row) => row.problem === "member") === true
  return (
    <>
      <section ref={attach} className="setting form" onChange={onChange}>
        <p className="quiet">{texts.intro}</p>
        {restored}
        <ListField onType={type} onFile={(text) => void submit({ text })} onProblem={refuse}>
          <button
            type="button"
            className={outcome === undefined ? "button button-main" : "button"}
            disabled={isBusy}
            onClick={() => void submit({})}
          >
            {texts.check}
          </button>
        </ListField>
        {warning}
        {problem !== undefined && <p role="alert" className="field-error">{problem}</p>}
        {list !== undefined && (
          <>
            <ColumnChoices
              columns={list.columns}
              onChange={(meanings) => void submit({ columns: { headings: headingsOf(list), meanings } })}
            />
            <GroupChoices chosen={draft.groups} onChange={(groups) => void submit({ groups })} />
            {(hasMembers || draft.inviteMembers) && (
              <label className="choice">
                <input
                  type="checkbox"
                  checked={draft.inviteMembers}
                  onChange={({ target }) => void submit({ inviteMembers: target.checked })}
                />
                <span>{texts.inviteMembers}</span>
              </label>
            )}
          </>
        )}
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
      {list === undefined && <InvitedPeople />}
    </>
  )
}
