/** Imports a file in three steps: choose it, confirm what it will do, and watch the progress. */
import { useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useEffect, useRef, useState } from "react"
import { makeBulkApi, useApi } from "../api/ApiContext.ts"
import { instanceQuery } from "../api/Queries.ts"
import "../styles/transfer.css"
import { everything } from "../api/Changes.ts"
import { markStale } from "../api/Staleness.ts"
import { useMe } from "../auth/Accounts.ts"
import { useWords } from "../words/Words.ts"
import { defaultEncoding, EncodingField } from "./EncodingField.tsx"
import { type Action, itemsOf, OtherJson, type Plan, Unusable } from "./Plan.ts"
import { labelsOf, Names, Preview } from "./Preview.tsx"
import { type Progress, runAll, runImport } from "./RunImport.ts"
import { makeSteps } from "./Steps.ts"
import { useTransferTexts } from "./Texts.ts"

interface Source {
  readonly file: File
  readonly encoding: string
}

type State =
  | { readonly step: "choose"; readonly source?: Source; readonly problem?: string }
  | { readonly step: "confirm"; readonly source: Source; readonly plan: Plan; readonly excerpt: string }
  | { readonly step: "run"; readonly plan: Plan; readonly progress: Progress }

const isRunning = ({ state }: Progress): boolean => state === "running" || state === "waiting"

const Report = ({ plan, progress }: { readonly plan: Plan; readonly progress: Progress }): ReactNode => {
  const transfer = useTransferTexts()
  const { done, missing, refused, state, total } = progress
  if (isRunning(progress)) {
    const handled = done + missing.length + refused.length
    return (
      <>
        <progress value={handled} max={total} aria-label={transfer.title} />
        <p>{state === "waiting" ? transfer.waiting : transfer.running}</p>
      </>
    )
  }
  return (
    <>
      <p>{transfer.done(done, total)}</p>
      {(["missing", "refused"] as const).filter((kind) => progress[kind].length > 0).map((kind) => (
        <div key={kind} className="field">
          <p>{transfer[kind](progress[kind].length)}</p>
          {plan.content !== "posts" && <Names names={labelsOf(plan, progress[kind])} />}
        </div>
      ))}
      {(state === "limited" || state === "stopped" || state === "failed") && (
        <p className="field-error">{transfer.unfinished[state]}</p>
      )}
    </>
  )
}

export const Import = (): ReactNode => {
  const { notDone } = useWords()
  const transfer = useTransferTexts()
  const api = useApi()
  const queries = useQueryClient()
  const { token } = useMe()!
  const [state, setState] = useState<State>({ step: "choose" })
  const input = useRef<HTMLInputElement>(null)
  const running = useRef<AbortController>(null)
  useEffect(() => () => running.current?.abort(), [])

  const explain = (error: unknown): string => {
    if (error instanceof OtherJson) return transfer.otherJson[error.content]
    if (!(error instanceof Unusable)) return notDone
    return error.reason === "quote" ? transfer.openQuote(error.line) : transfer.unusable[error.reason]
  }

  const open = async (chosen: Source): Promise<void> => {
    try {
      const [{ readFile }, { domain }] = await Promise.all([
        import("./ReadFile.ts"),
        queries.ensureQueryData(instanceQuery(api))
      ])
      setState({
        step: "confirm",
        source: chosen,
        ...await readFile(chosen.file, [location.host, domain], chosen.encoding)
      })
    } catch (error) {
      setState({ step: "choose", source: chosen, problem: explain(error) })
    }
  }

  const start = async (plan: Plan, action: Action): Promise<void> => {
    running.current = new AbortController()
    input.current?.focus()
    const step = makeSteps(makeBulkApi(token))[action]
    // A person may be in several lists, but is followed only once.
    const items = new Map(itemsOf(plan).map((entries) => [entries.at(-1)!, entries]))
    await runImport(
      action === "list" ? (last) => runAll(step, items.get(last)!) : step,
      [...items.keys()],
      running.current.signal,
      (progress) => setState({ step: "run", plan, progress })
    )
    markStale(queries, everything)
  }

  const source = state.step === "run" ? undefined : state.source
  const isBusy = state.step === "run" && isRunning(state.progress)
  return (
    <div className="form account-form import">
      <p className="quiet">{transfer.hint}</p>
      <div className="form-actions">
        <label className="button" aria-disabled={isBusy}>
          {transfer.choose}
          <input
            ref={input}
            type="file"
            className="hidden"
            accept=".csv,.tsv,.txt,.json,text/csv,text/plain,application/json"
            aria-disabled={isBusy}
            onClick={(event) => isBusy && event.preventDefault()}
            onChange={({ target }) => {
              const file = target.files?.[0]
              target.value = ""
              if (file === undefined || isBusy) return
              // The choice that was made for another file must not carry over.
              setState({ step: "choose" })
              void open({ file, encoding: defaultEncoding })
            }}
          />
        </label>
        {isBusy && (
          <button type="button" className="button" onClick={() => running.current?.abort()}>{transfer.stop}</button>
        )}
      </div>
      {source && (
        <EncodingField encoding={source.encoding} onChange={(encoding) => void open({ ...source, encoding })} />
      )}
      {state.step === "choose" && state.problem !== undefined && (
        <p role="alert" className="field-error">{state.problem}</p>
      )}
      {state.step === "confirm" && (
        <Preview
          key={state.source.encoding}
          fileName={state.source.file.name}
          plan={state.plan}
          excerpt={state.excerpt}
          onStart={(action) => void start(state.plan, action)}
          onCancel={() => {
            setState({ step: "choose" })
            input.current?.focus()
          }}
        />
      )}
      <div role="status" className="import-report">
        {state.step === "run" && <Report plan={state.plan} progress={state.progress} />}
      </div>
    </div>
  )
}
