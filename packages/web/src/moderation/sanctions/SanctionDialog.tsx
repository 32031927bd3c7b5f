/** The form with which the staff warns or restricts somebody. */
import "../../styles/sanctions.css"
import { kinds, type SanctionKind, textMax } from "@rookery/domain/moderation/Sanctions"
import { useQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import type { Account } from "../../api/Api.ts"
import { useApi } from "../../api/ApiContext.ts"
import { removeAuthor } from "../../api/Cache.ts"
import { limitedTo } from "../../LimitedTo.ts"
import { say } from "../../parts/Messages.tsx"
import { KeptForm, Submit } from "../../unsent/KeptForm.tsx"
import { useTexts } from "../../words/Areas.ts"
import { sanctions } from "../../words/en/sanctions.ts"
import { useLocale } from "../../words/Words.ts"
import { impose } from "./Queries.ts"

/** What a sanction is about. With a report's `id`, it resolves that report. */
export interface Grounds {
  readonly id?: string
  readonly statusIds?: ReadonlyArray<string> | null | undefined
  readonly ruleIds?: ReadonlyArray<string> | null | undefined
}

interface SanctionDialogProps {
  readonly account: Account
  readonly grounds: Grounds
  readonly onClose: () => void
}

const days = [1, 3, 7, 30, 90]

const RuleChoices = ({ cited }: { readonly cited: ReadonlyArray<string> }): ReactNode => {
  const texts = useTexts("sanctions", sanctions)
  const api = useApi()
  const { data: rules = [] } = useQuery({
    queryKey: ["admin", "rules-to-cite"],
    queryFn: async () => (await api.v2.instance.fetch()).rules
  })
  // The report's rules also count while the list is loading, and after they were deleted.
  const unlisted = cited.filter((id) => !rules.some((rule) => rule.id === id))
  return (
    <>
      {unlisted.map((id) => <input key={id} type="hidden" name="rule" value={id} />)}
      {rules.length > 0 && (
        <fieldset className="field">
          <legend>{texts.rules}</legend>
          <div className="sanction-rules">
            {rules.map(({ id, text }) => (
              <label key={id} className="choice">
                <input type="checkbox" name="rule" value={id} defaultChecked={cited.includes(id)} />
                <span dir="auto">{text}</span>
              </label>
            ))}
          </div>
        </fieldset>
      )}
    </>
  )
}

export default function SanctionDialog({ account, grounds, onClose }: SanctionDialogProps): ReactNode {
  const { code } = useLocale()
  const texts = useTexts("sanctions", sanctions)
  const api = useApi()
  const queries = useQueryClient()
  const [kind, setKind] = useState<SanctionKind>("none")
  const [resolveChoice, setResolveChoice] = useState<boolean>()
  const resolveReports = resolveChoice ?? kind === "suspend"

  const done = (): void => {
    onClose()
    say(texts.imposed(`@${account.acct}`))
    if (kind === "suspend") removeAuthor(queries, account.id)
  }
  const send = (form: FormData): Promise<unknown> =>
    impose(api, account.id, {
      type: kind,
      text: String(form.get("text")),
      duration: Number(form.get("days")) * 86_400,
      reportId: grounds.id ?? null,
      resolveReports,
      statusIds: grounds.statusIds ?? [],
      ruleIds: form.getAll("rule").map(String)
    })
  const inDays = new Intl.NumberFormat(code, { style: "unit", unit: "day", unitDisplay: "long" })
  return (
    <KeptForm
      name={`sanction/${account.id}/${grounds.id ?? grounds.statusIds?.[0] ?? ""}`}
      className="dialog-body sanction-form"
      save={send}
      onSaved={done}
      onCancel={onClose}
      onReset={() => (setKind("none"), setResolveChoice(undefined))}
    >
      <fieldset className="field">
        <legend>{texts.action}</legend>
        {kinds.map((one) => (
          <label key={one} className="choice">
            <input type="radio" name="kind" value={one} checked={kind === one} onChange={() => setKind(one)} />
            <span>
              {texts.impose[one]}
              <span className="field-hint">{texts.kinds[one].effect}</span>
            </span>
          </label>
        ))}
      </fieldset>
      <div>
        {kind !== "none" && (
          <div className="field">
            <label htmlFor="sanction-days">{texts.duration}</label>
            <select id="sanction-days" className="input" name="days">
              <option value={0}>{texts.forGood}</option>
              {days.map((count) => <option key={count} value={count}>{inDays.format(count)}</option>)}
            </select>
          </div>
        )}
        <RuleChoices cited={grounds.ruleIds ?? []} />
        <div className="field">
          <label htmlFor="sanction-text">{texts.message}</label>
          <textarea id="sanction-text" className="input" name="text" dir="auto" {...limitedTo(textMax)} />
        </div>
        <label className="choice">
          <input
            type="checkbox"
            name="resolve"
            checked={resolveReports}
            onChange={({ target }) => setResolveChoice(target.checked)}
          />
          <span>{texts.resolveAll}</span>
        </label>
      </div>
      <Submit
        action={texts.impose[kind]}
        className={kind === "none" ? "button button-main" : "button button-destroy"}
      />
    </KeptForm>
  )
}
