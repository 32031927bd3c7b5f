/** Changes the category of a report, and the rules that it cites. */
import { categories } from "@rookery/domain/moderation/Moderation"
import { useQuery } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import type { ModeratedReport } from "../../api/Admin.ts"
import { useApi } from "../../api/ApiContext.ts"
import { instanceQuery } from "../../api/Queries.ts"
import { KeptForm, Submit } from "../../unsent/KeptForm.tsx"
import { useTexts } from "../../words/Areas.ts"
import { reports } from "../../words/en/reports.ts"
import { useWords } from "../../words/Words.ts"
import { moderationOf } from "../Texts.ts"
import { useChange } from "./Queries.ts"
import { RuleChoices } from "./RuleChoices.tsx"

interface CategoryFormProps {
  readonly report: ModeratedReport
  readonly onClose: () => void
}

export const CategoryForm = ({ onClose, report }: CategoryFormProps): ReactNode => {
  const words = useWords()
  const texts = useTexts("reports", reports)
  const change = useChange()
  const inForce = useQuery(instanceQuery(useApi())).data?.rules ?? []
  const rules = [...inForce, ...report.rules.filter(({ id }) => !inForce.some((rule) => rule.id === id))]
  const [category, setCategory] = useState(report.category)
  const cited = report.rules.map(({ id }) => id)
  const [chosen, setChosen] = useState<ReadonlyArray<string>>(cited)
  const save = (): Promise<boolean> =>
    change("PATCH", `reports/${report.id}`, { category, ruleIds: category === "violation" ? chosen : [] })
  return (
    <KeptForm
      name={`reports/${report.id}`}
      className="dialog-body"
      save={save}
      onSaved={onClose}
      onCancel={onClose}
      onReset={() => (setCategory(report.category), setChosen(cited))}
    >
      <fieldset className="field">
        <legend>{texts.category}</legend>
        {categories.filter((one) => one !== "violation" || rules.length > 0).map((one) => (
          <label key={one} className="choice">
            <input
              type="radio"
              name="category"
              value={one}
              checked={category === one}
              onChange={() => setCategory(one)}
            />
            <span>{moderationOf(words).categories[one]}</span>
          </label>
        ))}
      </fieldset>
      {category === "violation" && <RuleChoices rules={rules} chosen={chosen} onChange={setChosen} />}
      <Submit action={words.save} />
    </KeptForm>
  )
}
