/** Admins write and order the rules. */
import arrowUp from "@phosphor-icons/core/assets/regular/arrow-up.svg?raw"
import type { ReactNode } from "react"
import { Split } from "../../admin/Panel.tsx"
import type { Entity } from "../../api/Api.ts"
import { Drawing } from "../../parts/Icon.tsx"
import { Loaded } from "../../parts/Loaded.tsx"
import { Empty } from "../../parts/States.tsx"
import { useTexts } from "../../words/Areas.ts"
import { admin } from "../../words/en/admin.ts"
import { community } from "../../words/en/community.ts"
import { DeleteButton, EditButton, Field, Form, useAdminList, useChange, useSayProblem } from "./Editing.tsx"

type Rule = Entity<"Rule">

const Fields = ({ rule }: { readonly rule?: Rule }): ReactNode => {
  const texts = useTexts("community", community).rules
  return (
    <>
      <Field name="text" label={texts.text} defaultValue={rule?.text} required />
      <Field name="hint" label={texts.explanation} type="textarea" defaultValue={rule?.hint} />
    </>
  )
}

const Row = ({ position, rule }: { readonly position: number; readonly rule: Rule }): ReactNode => {
  const texts = useTexts("community", community).rules
  const [change, sayProblem] = [useChange(), useSayProblem()]
  const path = `rules/${rule.id}`
  const moveUp = (): void => void change("PATCH", path, { position: position - 1 }).catch(sayProblem)
  return (
    <li className="line staff-line">
      <div>
        <p dir="auto">{rule.text}</p>
        <p className="quiet" dir="auto">{rule.hint}</p>
      </div>
      {position > 0 && (
        <button type="button" className="button-icon" aria-label={texts.up} title={texts.up} onClick={moveUp}>
          <Drawing svg={arrowUp} />
        </button>
      )}
      <EditButton name={path} save={(fields) => change("PATCH", path, Object.fromEntries(fields))}>
        <Fields rule={rule} />
      </EditButton>
      <DeleteButton path={path} question={texts.confirm} />
    </li>
  )
}

export default function RulesSection(): ReactNode {
  const { noRules: none } = useTexts("admin", admin)
  const texts = useTexts("community", community).rules
  const change = useChange()
  return (
    <Split
      title={texts.add}
      form={
        <section className="setting">
          <Form
            name="rules"
            clears
            action={texts.add}
            save={(fields) => change("POST", "rules", Object.fromEntries(fields))}
          >
            <Fields />
          </Form>
        </section>
      }
    >
      <Loaded query={useAdminList("rules")}>
        {(rules) =>
          rules.length === 0
            ? <Empty title={none} />
            : <ol className="staff-rules">{rules.map((rule, i) => <Row key={rule.id} rule={rule} position={i} />)}</ol>}
      </Loaded>
    </Split>
  )
}
