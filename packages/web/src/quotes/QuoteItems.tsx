/** The items of a post's menu that concern quotes. */
import { useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { changePost } from "../api/Cache.ts"
import { useMe } from "../auth/Accounts.ts"
import { ask } from "../parts/Ask.tsx"
import { openDialog } from "../parts/Dialogs.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import type { MenuItem } from "../parts/MenuItem.ts"
import { say } from "../parts/Messages.tsx"
import { pathOfPost } from "../posts/Addresses.ts"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useTexts } from "../words/Areas.ts"
import { quotes } from "../words/en/quotes.ts"
import { useWords } from "../words/Words.ts"
import { writePath } from "../write/WritePath.ts"
import { PolicyField } from "./PolicyField.tsx"
import { policyOf, quotedIn, type QuotePolicy } from "./Quoted.ts"

const PolicyForm = ({ onClose, post }: { readonly post: Post; readonly onClose: () => void }): ReactNode => {
  const api = useApi()
  const queries = useQueryClient()
  const words = useWords()
  const texts = useTexts("quotes", quotes)
  const save = async (form: FormData): Promise<void> => {
    const quoteApprovalPolicy = form.get("quote-policy") as QuotePolicy
    const { quoteApproval } = await api.v1.statuses.$select(post.id).interactionPolicy.update({ quoteApprovalPolicy })
    changePost(queries, post.id, (current) => ({ ...current, quoteApproval }), true)
    say(words.saved)
  }
  return (
    <KeptForm name={`quote-policy/${post.id}`} className="dialog-body" save={save} onSaved={onClose} onCancel={onClose}>
      <PolicyField legend={texts.thisPost} value={policyOf(post)} />
      <p className="quiet">{texts.earlierStay}</p>
      <Submit action={words.save} />
    </KeptForm>
  )
}

/** Undefined if the viewer may not quote the post. */
export const quoteItem = ({ id, quoteApproval }: Post, label: string): MenuItem | undefined =>
  quoteApproval?.currentUser === "automatic"
    ? { id: "quote", icon: "quotes", label, href: writePath(location.pathname, { quote: id }) }
    : undefined

export const useQuoteItems = (post: Post): ReadonlyArray<MenuItem> => {
  const api = useApi()
  const queries = useQueryClient()
  const words = useWords()
  const texts = useTexts("quotes", quotes)
  const me = useMe()?.id
  const quoted = quotedIn(post)
  const revoke = async (from: Post): Promise<void> => {
    await api.v1.statuses.$select(from.id).quotes.$select(post.id).revoke()
    changePost(queries, post.id, (current) => ({ ...current, quote: { state: "revoked" } }), true)
  }
  const items = [quoteItem(post, texts.quote)].filter((item) => item !== undefined)
  if (post.account.id === me && (post.visibility === "public" || post.visibility === "unlisted")) {
    const run = () => openDialog(texts.policy, (close) => <PolicyForm post={post} onClose={close} />)
    items.push({ id: "quote-policy", icon: "lock", label: texts.policy, run })
    // The count below the post leaves out quotes for followers.
    items.push({ id: "quotes", icon: "quotes", label: texts.list, href: `${pathOfPost(post)}/quotes` })
  }
  if (quoted !== undefined && quoted.account.id === me && post.account.id !== me) {
    const question = { text: texts.revokeQuestion, yes: texts.revoke, no: words.cancel }
    const run = () =>
      ask(question, () => void revoke(quoted).catch((error: unknown) => say(explainFailure(error, words))))
    items.push({ id: "revoke-quote", icon: "minus", label: texts.revoke, isDangerous: true, run })
  }
  return items
}
