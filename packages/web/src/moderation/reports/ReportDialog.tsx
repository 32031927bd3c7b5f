/** Reports a person to the moderators, in three short steps: why, which posts, and a comment. */
import { commentMax } from "@rookery/domain/moderation/Moderation"
import { useQuery } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import type { Post } from "../../api/Api.ts"
import { useApi } from "../../api/ApiContext.ts"
import { recentPostsQuery } from "../../api/PeopleQueries.ts"
import { instanceQuery } from "../../api/Queries.ts"
import { groupOf } from "../../groups/Group.ts"
import { limitedTo } from "../../LimitedTo.ts"
import { focusAtOnce } from "../../parts/Focus.ts"
import { say } from "../../parts/Messages.tsx"
import { Time } from "../../parts/Time.tsx"
import { nameOf } from "../../posts/Addresses.ts"
import { directionOfHtml } from "../../posts/Direction.ts"
import { excerpt } from "../../posts/PlainText.ts"
import { textlessLabel } from "../../posts/Textless.ts"
import type { PersonDialogProps } from "../../relations/BlockDialog.tsx"
import { useChangeRelation } from "../../relations/useRelation.ts"
import { KeptForm, Submit } from "../../unsent/KeptForm.tsx"
import { useTexts } from "../../words/Areas.ts"
import { personDialogs } from "../../words/en/community/personDialogs.ts"
import { reports } from "../../words/en/reports.ts"
import { useWords } from "../../words/Words.ts"
import { RuleChoices } from "./RuleChoices.tsx"

const reasons = ["spam", "legal", "violation", "other"] as const
type Reason = (typeof reasons)[number]

const excerptMax = 120

interface ReportDialogProps extends PersonDialogProps {
  /** The post that the report began with. */
  readonly post: Post | undefined
}

const PostChoice = (
  { isChosen, onChange, post }: { readonly post: Post; readonly isChosen: boolean; readonly onChange: () => void }
): ReactNode => {
  const words = useWords()
  return (
    <label className="choice">
      <input type="checkbox" name="post" value={post.id} checked={isChosen} onChange={onChange} />
      <span dir={directionOfHtml(post.spoilerText || post.content)}>
        {post.spoilerText || excerpt(post.content, excerptMax) || textlessLabel(post, words)}
        <span className="field-hint">
          <Time at={post.createdAt} />
        </span>
      </span>
    </label>
  )
}

/** What follows a report: ways to be left alone at once. */
const Sent = ({ account, onClose }: PersonDialogProps): ReactNode => {
  const words = useWords()
  const texts = useTexts("personDialogs", personDialogs)
  const more = useTexts("reports", reports)
  const change = useChangeRelation(account)
  const name = nameOf(account)
  const mute = (): void => {
    change({ muting: true }, (target) => target.mute(), () => say(words.relations.done.muted(name)))
    onClose()
  }
  const block = (): void => {
    change(
      { blocking: true, following: false, followedBy: false },
      (target) => target.block(),
      () => say(words.relations.done.blocked(name))
    )
    onClose()
  }
  return (
    <div className="dialog-body">
      <output>
        <strong>{texts.reportSent}</strong>
      </output>
      <p>{more.willHear} {texts.reportAfter(name)}</p>
      <p className="form-actions">
        <button ref={focusAtOnce} type="button" className="button button-main" onClick={onClose}>{words.close}</button>
        <button type="button" className="button" onClick={mute}>{words.relations.muteNow}</button>
        <button type="button" className="button button-danger" onClick={block}>{words.relations.blockNow}</button>
      </p>
    </div>
  )
}

export default function ReportDialog({ account, onClose, post: first }: ReportDialogProps): ReactNode {
  const words = useWords()
  const texts = useTexts("personDialogs", personDialogs)
  const api = useApi()
  const [wantedStep, setStep] = useState<"why" | "posts" | "comment" | "sent">("why")
  const [category, setCategory] = useState<Reason>()
  const more = useTexts("reports", reports)
  const rules = useQuery(instanceQuery(api)).data?.rules ?? []
  const [ruleIds, setRuleIds] = useState<ReadonlyArray<string>>([])
  const chosenAtFirst = new Set(first === undefined ? [] : [first.id])
  const [chosen, setChosen] = useState<ReadonlySet<string>>(chosenAtFirst)
  const reset = (): void => {
    setStep("why")
    setCategory(undefined)
    setRuleIds([])
    setChosen(chosenAtFirst)
  }

  const { data: recent = [], isPending } = useQuery(recentPostsQuery(api, account.id))
  const posts = first === undefined ? recent : [first, ...recent.filter(({ id }) => id !== first.id)]
  const mayHavePosts = isPending || posts.length > 0
  const step = wantedStep === "posts" && !mayHavePosts ? "comment" : wantedStep
  if (step === "sent") return <Sent account={account} onClose={onClose} />
  // The moderators of a group get a report whose posts are all in their group.
  const places = new Set(posts.filter(({ id }) => chosen.has(id)).map((post) => groupOf(post)?.id))
  const isForGroup = places.size === 1 && !places.has(undefined)
  const toggle = (id: string) => (): void =>
    setChosen(chosen.has(id) ? new Set([...chosen].filter((one) => one !== id)) : new Set([...chosen, id]))
  const send = (comment: string) =>
    api.v1.reports.create({
      accountId: account.id,
      statusIds: [...chosen],
      comment,
      ruleIds: category === "violation" ? [...ruleIds] : [],
      ...(category === undefined ? {} : { category })
    })

  const next = (form: FormData): PromiseLike<unknown> | false => {
    if (step === "comment") return send(String(form.get("comment")))
    setStep(step === "why" && mayHavePosts ? "posts" : "comment")
    return false
  }
  return (
    <KeptForm
      name={`report/${account.id}/${first?.id ?? ""}`}
      className="dialog-body"
      save={next}
      onSaved={() => setStep("sent")}
      onCancel={step === "why" ? onClose : undefined}
      onReset={reset}
    >
      {step === "why" && (
        <fieldset className="field">
          <legend>{texts.reportWhy}</legend>
          {reasons.filter((reason) => reason !== "violation" || rules.length > 0).map((reason) => (
            <label key={reason} className="choice">
              <input
                type="radio"
                name="category"
                value={reason}
                required
                checked={category === reason}
                onChange={() => setCategory(reason)}
              />
              {reason === "violation" ? <span>{more.breaksRules}</span> : (
                <span>
                  {texts.reportReasons[reason]}
                  <span className="field-hint">{texts.reportReasonHints[reason]}</span>
                </span>
              )}
            </label>
          ))}
        </fieldset>
      )}
      {step === "why" && category === "violation" && (
        <RuleChoices rules={rules} chosen={ruleIds} onChange={setRuleIds} />
      )}
      {step === "posts" && (
        <fieldset className="field">
          <legend>{texts.reportPosts}</legend>
          <p className="field-hint">{texts.reportPostsHint}</p>
          {posts.map((post) => (
            <PostChoice key={post.id} post={post} isChosen={chosen.has(post.id)} onChange={toggle(post.id)} />
          ))}
          {isPending && <output className="quiet">{words.loading}</output>}
        </fieldset>
      )}
      {step === "comment" && (
        <div className="field">
          <label htmlFor="report-comment">{texts.reportComment}</label>
          <textarea
            id="report-comment"
            className="input"
            name="comment"
            {...limitedTo(commentMax)}
            dir="auto"
            ref={focusAtOnce}
            aria-describedby="report-readers"
          />
          <p id="report-readers" className="field-hint">{more.readByStaff} {isForGroup && more.readInGroup}</p>
        </div>
      )}
      <Submit action={step === "comment" ? texts.reportSend : texts.reportNext}>
        {step !== "why" && (
          <button
            type="button"
            className="button"
            onClick={() => setStep(step === "comment" && mayHavePosts ? "posts" : "why")}
          >
            {words.back}
          </button>
        )}
      </Submit>
    </KeptForm>
  )
}
