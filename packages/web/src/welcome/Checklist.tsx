/** The steps that a new server needs, on its owner's Home. The server says which are done. */
import "../styles/welcome.css"
import { useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { type AdminResult, useAdmin } from "../api/Admin.ts"
import { openDialog } from "../parts/Dialogs.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { Icon } from "../parts/Icon.tsx"
import { say } from "../parts/Messages.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { useWords } from "../words/Words.ts"
import { Guide, type Guided, guides } from "./Guide.tsx"

const pages = {
  logo: "/admin/look",
  rules: "/admin/rules",
  post: "/write",
  invite: "/admin/invitations",
  mail: "/admin/email"
}

type Step = Guided | keyof typeof pages

const steps = Object.keys({ ...pages, ...guides }) as ReadonlyArray<Step>

const isGuided = (step: Step): step is Guided => step in guides

type State = AdminResult<"GET", "checklist">

const queryKey = ["admin", "checklist"]

const guideTo = (step: Guided, command: string): ReactNode => (
  <div className="dialog-body">
    <Guide step={step} command={command} />
  </div>
)

const Row = ({ state, step }: { readonly step: Step; readonly state: State }): ReactNode => {
  const { command, done: { [step]: isDone } } = state
  const { checklist: texts } = useTexts("admin", admin)
  const content = (
    <>
      <span className="checklist-mark">{isDone && <Icon name="check" />}</span>
      <span>{texts.steps[step]}{isDone && <span className="hidden"> ({texts.isDone})</span>}</span>
    </>
  )
  return (
    <li data-done={isDone}>
      {isGuided(step)
        ? (
          <button type="button" onClick={() => openDialog(texts.steps[step], () => guideTo(step, command))}>
            {content}
          </button>
        )
        : <a href={pages[step]}>{content}</a>}
    </li>
  )
}

export default function Checklist(): ReactNode {
  const words = useWords()
  const { checklist: texts } = useTexts("admin", admin)
  const call = useAdmin()
  const queries = useQueryClient()
  // Steps are done on other pages and in a terminal, so each return to Home or to the tab asks again.
  const { data } = useQuery({
    queryKey,
    queryFn: async () => (await call("GET", "checklist")).data,
    staleTime: 0,
    refetchOnWindowFocus: ({ state }) => state.data?.shown === true
  })
  const doneCount = steps.filter((step) => data?.done[step]).length
  if (data?.shown !== true || doneCount === steps.length) return null
  const dismiss = (): void => {
    // The button disappears, and would take the focus with it.
    document.querySelector<HTMLElement>("main")?.focus({ preventScroll: true })
    queries.setQueryData<State>(queryKey, { ...data, shown: false })
    void call("PATCH", "settings", { owner_checklist: false })
      .catch((error: unknown) => say(explainFailure(error, words)))
  }
  return (
    <section className="checklist" aria-label={texts.title}>
      <header>
        <h2>{texts.title}</h2>
        <span className="quiet">{texts.progress(doneCount, steps.length)}</span>
        <button
          type="button"
          className="button-icon"
          aria-label={texts.dismiss}
          title={texts.dismiss}
          onClick={dismiss}
        >
          <Icon name="x" />
        </button>
      </header>
      <ul>{steps.map((step) => <Row key={step} step={step} state={data} />)}</ul>
      <p className="checklist-readers">
        <span className="quiet">{texts.readers.question}</span>
        <a href="/admin/server">{texts.readers.names[data.membersOnly ? "members" : "everybody"]}</a>
      </p>
    </section>
  )
}
