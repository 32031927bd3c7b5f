/** Blocks of mail domains, addresses and networks, for admins. */
import * as SignUp from "@rookery/domain/signUp/SignUp"
import { useInfiniteQuery } from "@tanstack/react-query"
import { type ComponentProps, type ReactNode, useState } from "react"
import { Split } from "../admin/Panel.tsx"
import { type AdminItem, listQuery, useAdmin } from "../api/Admin.ts"
import type { Entity } from "../api/Api.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { PagedList } from "../parts/LongList.tsx"
import { say } from "../parts/Messages.tsx"
import { Empty } from "../parts/States.tsx"
import * as Times from "../words/Times.ts"
import { useLocale, useWords } from "../words/Words.ts"
import { AddForm, Entry, ExpiryField, TextField, useChange } from "./Parts.tsx"
import { useSignUpTexts } from "./Texts.ts"

type BlocksPath = `/api/v1/admin/${"canonical_email" | "email_domain" | "ip"}_blocks`

interface ListProps<Path extends BlocksPath> {
  readonly path: Path
  readonly describe: (block: AdminItem<Path>) => Omit<ComponentProps<typeof Entry>, "children">
}

const List = <Path extends BlocksPath>({ describe, path }: ListProps<Path>): ReactNode => {
  const { blocks: texts } = useSignUpTexts()
  const change = useChange()
  const query = useInfiniteQuery(listQuery(useAdmin(), path, {}))
  return (
    <PagedList query={query} empty={<Empty title={texts.empty} />}>
      {(block) => (
        <Entry key={block.id} {...describe(block)}>
          <button type="button" className="button" onClick={() => void change<string>("DELETE", `${path}/${block.id}`)}>
            {texts.remove}
          </button>
        </Entry>
      )}
    </PagedList>
  )
}

const Domains = (): ReactNode => {
  const { blocks: texts } = useSignUpTexts()
  const path = "/api/v1/admin/email_domain_blocks"
  return (
    <Split
      title={texts.add}
      form={
        <AddForm path={path} action={texts.add} hint={texts.hints.domains}>
          <TextField label={texts.domain} name="domain" placeholder="example.org" dir="ltr" required />
          <label className="choice">
            <input type="checkbox" name="allow_with_approval" />
            <span>{texts.severities.sign_up_requires_approval}</span>
          </label>
        </AddForm>
      }
    >
      <List
        path={path}
        describe={({ allowWithApproval, domain, history }) => ({
          title: domain,
          facts: [
            allowWithApproval
              ? texts.severities.sign_up_requires_approval
              : texts.refused(history.reduce((sum, { uses }) => sum + Number(uses), 0))
          ]
        })}
      />
    </Split>
  )
}

/** The server keeps only hashes, so a block is found by its address. */
const Addresses = (): ReactNode => {
  const words = useWords()
  const { blocks: texts, email } = useSignUpTexts()
  const call = useAdmin()
  const [matches, setMatches] = useState<ReadonlyArray<Entity<"CanonicalEmailBlock">>>([])
  const path = "/api/v1/admin/canonical_email_blocks"
  const test = (form: HTMLFormElement): void =>
    void call("POST", `${path}/test`, Object.fromEntries(new FormData(form))).then(({ data: found }) => {
      setMatches(found)
      say(found.length > 0 ? texts.isBlocked : texts.isNotBlocked)
    }, (error: unknown) => say(explainFailure(error, words)))
  return (
    <Split
      title={texts.add}
      form={
        <AddForm path={path} action={texts.add} hint={texts.hints.addresses}>
          <TextField label={email.title} name="email" type="email" dir="ltr" required />
          <p>
            <button type="button" className="button" onClick={({ currentTarget }) => test(currentTarget.form!)}>
              {texts.test}
            </button>
          </p>
        </AddForm>
      }
    >
      <List
        path={path}
        describe={({ canonicalEmailHash, id }) => ({
          title: `${canonicalEmailHash.slice(0, 12)}…`,
          facts: [matches.some((one) => one.id === id) && texts.match]
        })}
      />
    </Split>
  )
}

const Networks = (): ReactNode => {
  const { code } = useLocale()
  const { blocks: texts, invitations, until } = useSignUpTexts()
  const path = "/api/v1/admin/ip_blocks"
  return (
    <Split
      title={texts.add}
      form={
        <AddForm path={path} action={texts.add} hint={texts.hints.networks}>
          <TextField label={texts.network} name="ip" placeholder="192.0.2.0/24" dir="ltr" required />
          <TextField label={invitations.note} name="comment" maxLength={SignUp.noteMax} />
          <label className="field">
            <span className="label">{texts.severity}</span>
            <select className="input" name="severity" defaultValue="sign_up_block">
              {SignUp.severities.map((one) => <option key={one} value={one}>{texts.severities[one]}</option>)}
            </select>
          </label>
          <ExpiryField />
        </AddForm>
      }
    >
      <List
        path={path}
        describe={({ comment, expiresAt, ip, severity }) => ({
          title: ip,
          text: comment,
          facts: [texts.severities[severity], expiresAt !== null && until(Times.full(+new Date(expiresAt), code))]
        })}
      />
    </Split>
  )
}

const kinds = [["domains", Domains], ["addresses", Addresses], ["networks", Networks]] as const

export default function BlocksSection({ query }: { readonly query: URLSearchParams }): ReactNode {
  const { blocks: texts } = useSignUpTexts()
  const [shown, Content] = kinds.find(([name]) => name === query.get("show")) ?? kinds[0]
  return (
    <>
      <nav className="tabs" aria-label={texts.title}>
        {kinds.map(([name]) => (
          <a key={name} href={`/admin/sign-up-blocks?show=${name}`} aria-current={name === shown ? "page" : undefined}>
            {texts.kinds[name]}
          </a>
        ))}
      </nav>
      <Content />
    </>
  )
}
