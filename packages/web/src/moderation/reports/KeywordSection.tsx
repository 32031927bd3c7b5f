/** The keyword rules, and for the owner how long reported content is kept. */
import { keywordMax } from "@rookery/domain/filters/Filters"
import { keywordActions } from "@rookery/domain/moderation/Reports"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { Split } from "../../admin/Panel.tsx"
import { useAdmin } from "../../api/Admin.ts"
import { isOwner } from "../../auth/Roles.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { useOptions } from "../../settings/useOptions.ts"
import { useOwnAccount } from "../../settings/useOwnAccount.ts"
import { KeptForm, Submit } from "../../unsent/KeptForm.tsx"
import { useTexts } from "../../words/Areas.ts"
import { reports } from "../../words/en/reports.ts"
import { useWords } from "../../words/Words.ts"
import { keywordsQuery, useChange } from "./Queries.ts"

const Retention = (): ReactNode => {
  const words = useWords()
  const texts = useTexts("reports", reports)
  const { query, save } = useOptions()
  const submit = (form: FormData): Promise<boolean> => save({ report_evidence_days: Number(form.get("days")) })
  return (
    <Loaded query={query}>
      {({ reportEvidenceDays }) => (
        <KeptForm name="options/evidence" className="setting" save={submit}>
          <div className="field">
            <label htmlFor="evidence-days">{texts.evidenceDays}</label>
            <input
              id="evidence-days"
              className="input"
              name="days"
              type="number"
              min={0}
              required
              defaultValue={reportEvidenceDays}
            />
          </div>
          <Submit action={words.save} className="button" />
        </KeptForm>
      )}
    </Loaded>
  )
}

export default function KeywordSection(): ReactNode {
  const texts = useTexts("reports", reports)
  const change = useChange()
  const query = useQuery(keywordsQuery(useAdmin()))
  const own = useOwnAccount().data
  const add = (data: FormData): Promise<boolean> =>
    change("POST", "keywords", {
      keyword: data.get("keyword"),
      wholeWord: data.has("whole"),
      action: data.get("action")
    })
  return (
    <Split
      title={texts.addKeyword}
      form={
        <>
          <KeptForm name="keywords" className="setting" clears save={add}>
            <p className="quiet">{texts.keywordsAbout}</p>
            <div className="field">
              <label htmlFor="new-keyword">{texts.keyword}</label>
              <input
                id="new-keyword"
                className="input"
                name="keyword"
                required
                maxLength={keywordMax}
                dir="auto"
                autoComplete="off"
              />
              <label className="choice">
                <input type="checkbox" name="whole" defaultChecked />
                <span>{texts.wholeWord}</span>
              </label>
            </div>
            <fieldset className="field">
              <legend>{texts.keywordAction}</legend>
              {keywordActions.map((action) => (
                <label key={action} className="choice">
                  <input type="radio" name="action" value={action} defaultChecked={action === "flag"} />
                  <span>
                    {texts.keywordActions[action].title}
                    <span className="field-hint">{texts.keywordActions[action].hint}</span>
                  </span>
                </label>
              ))}
            </fieldset>
            <Submit action={texts.addKeyword} />
          </KeptForm>
          {isOwner(own) && <Retention />}
        </>
      }
    >
      <Loaded query={query}>
        {(rules) =>
          rules.length === 0 ?
            <p className="list-end">{texts.noKeywords}</p> :
            rules.map(({ action, id, keyword, wholeWord }) => (
              <div key={id} className="line">
                <span>
                  <bdi>{keyword}</bdi> <span className="tag">{texts.keywordActions[action].title}</span>{" "}
                  {wholeWord && <span className="tag">{texts.wholeWord}</span>}
                </span>
                <button
                  type="button"
                  className="button"
                  aria-label={`${texts.remove}: ${keyword}`}
                  onClick={() => void change("DELETE", `keywords/${id}`)}
                >
                  {texts.remove}
                </button>
              </div>
            ))}
      </Loaded>
    </Split>
  )
}
