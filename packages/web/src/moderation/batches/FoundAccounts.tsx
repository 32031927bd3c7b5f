/** The accounts that match a filter, and the selection of them that becomes a batch. */
import "../../styles/batches.css"
import { accountsMax, type FirstAction } from "@rookery/domain/moderation/Batches"
import { useInfiniteQuery } from "@tanstack/react-query"
import { MastoHttpError } from "masto"
import { type ReactNode, useState } from "react"
import { Paged } from "../../admin/Table.tsx"
import { polled } from "../../admin/Waiting.ts"
import { useAdmin } from "../../api/Admin.ts"
import { navigate } from "../../navigation/History.ts"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { say } from "../../parts/Messages.tsx"
import { PartialNote } from "../../parts/States.tsx"
import { useTexts } from "../../words/Areas.ts"
import { admin } from "../../words/en/admin.ts"
import { useWords } from "../../words/Words.ts"
import { ActionButton } from "../Actions.tsx"
import { type Filter, type FoundAccount, foundQuery, type Matches, readMatches } from "./Queries.ts"

const actionsByStatus: Readonly<Record<string, ReadonlyArray<FirstAction>>> = {
  active: ["vouch", "suspend"],
  pending: ["approve", "reject"],
  unconfirmed: ["reject"],
  suspended: []
}

interface Selection {
  readonly ids: ReadonlySet<string>
  /** Set once all matches were selected. */
  readonly matches?: Matches
}

const nobody: Selection = { ids: new Set() }

interface ToolsProps {
  readonly actions: ReadonlyArray<FirstAction>
  /** The loaded rows. */
  readonly found: ReadonlyArray<FoundAccount>
  readonly selection: Selection
  readonly onChange: (selection: Selection) => void
  readonly readAll: () => Promise<Matches>
}

const Tools = ({ actions, found, onChange, readAll, selection }: ToolsProps): ReactNode => {
  const words = useWords()
  const texts = useTexts("admin", admin).batches
  const [isReading, setReading] = useState(false)
  const { ids, matches } = selection
  const spared = matches?.sparedIds.filter((id) => !ids.has(id)) ?? []
  const admitted = new Set(matches?.admittedIds)
  for (const one of found) if (one.admitted) admitted.add(one.id)
  const others = [...ids].filter((id) => !admitted.has(id))
  const admittedNote = others.length < ids.size && texts.admitted(ids.size - others.length)
  const selectAll = (): void => {
    setReading(true)
    readAll().then(
      (all) => onChange({ ids: new Set(all.accountIds), matches: all }),
      (error: unknown) => say(explainFailure(error, words))
    ).finally(() => setReading(false))
  }
  const onDone = (): void => {
    onChange(nobody)
    navigate("/admin/batches")
  }
  return (
    <>
      <div className="batch-tools">
        <button
          type="button"
          className="button"
          disabled={isReading}
          onClick={matches ? () => onChange(nobody) : selectAll}
        >
          {matches ? texts.selectNone : texts.selectAll}
        </button>
        {ids.size > 0 && actions.map((action) => (
          <ActionButton
            key={action}
            action={{
              title: texts.actions[action](ids.size),
              hint: [texts.hints[action], admittedNote].filter(Boolean).join(" "),
              path: "batches",
              name: `batches/${action}`,
              fields: { action, accountIds: [...ids].join() },
              isDangerous: action === "suspend" || action === "reject",
              onDone
            }}
          />
        ))}
      </div>
      <PartialNote of={[matches]} />
      {matches?.more && <output className="batch-note">{texts.onlyNewest(accountsMax)}</output>}
      {admittedNote && (
        <p className="batch-note">
          <output>{admittedNote}</output>
          <button type="button" className="button" onClick={() => onChange({ ...selection, ids: new Set(others) })}>
            {texts.spareAdmitted}
          </button>
        </p>
      )}
      {spared.length > 0 && (
        <p className="batch-note">
          <output>{texts.spared(spared.length)}</output>
          <button
            type="button"
            className="button"
            onClick={() => onChange({ ...selection, ids: new Set([...ids, ...spared]) })}
          >
            {texts.selectSpared}
          </button>
        </p>
      )}
    </>
  )
}

interface FoundProps {
  readonly filter: Filter
  readonly empty: ReactNode
  readonly children: (found: ReadonlyArray<FoundAccount>, checkboxOf: (one: FoundAccount) => ReactNode) => ReactNode
}

const Selectable = ({ children, empty, filter }: FoundProps): ReactNode => {
  const words = useWords()
  const texts = useTexts("admin", admin).batches
  const call = useAdmin()
  const status = filter["status"] ?? "active"
  const query = useInfiniteQuery({ ...foundQuery(call, filter), staleTime: 0, ...status === "pending" && polled })
  const [selection, setSelection] = useState(nobody)
  const actions = actionsByStatus[status]!
  const toggle = (id: string): void => {
    const ids = new Set(selection.ids)
    if (!ids.delete(id)) ids.add(id)
    setSelection({ ...selection, ids })
  }
  const checkboxOf = ({ approved, confirmed, id, mayAct, suspended, username }: FoundAccount): ReactNode => {
    const isOffered = mayAct && (status !== "active" || (approved && confirmed && !suspended))
    const isTicked = selection.ids.has(id)
    return actions.length > 0 && (
      <label className="choice">
        <input
          type="checkbox"
          aria-label={texts.select(`@${username}`)}
          disabled={!isOffered && !isTicked}
          checked={isTicked}
          onChange={() => toggle(id)}
        />
      </label>
    )
  }
  if (query.error instanceof MastoHttpError && query.error.statusCode === 422) {
    return <p className="batch-note field-error" role="alert">{explainFailure(query.error, words)}</p>
  }
  return (
    <Paged query={query} empty={empty}>
      {(found) => (
        <>
          {actions.length > 0 && found.length > 0 && (
            <Tools
              actions={actions}
              found={found}
              selection={selection}
              onChange={setSelection}
              readAll={() => readMatches(call, filter, found[0]!)}
            />
          )}
          {children(found, checkboxOf)}
        </>
      )}
    </Paged>
  )
}

/** Another filter clears the selection, so that a batch has only accounts of the list. */
export const FoundAccounts = (props: FoundProps): ReactNode => (
  <Selectable key={JSON.stringify(props.filter)} {...props} />
)
