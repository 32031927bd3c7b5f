/** The owner's choices about logging in: a second factor for the staff, and the provider for single sign-on. */
import * as Issuers from "@rookery/domain/accounts/Issuers"
import { useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Entity } from "../api/Api.ts"
import "../styles/account.css"
import { Panel } from "../admin/Panel.tsx"
import { useAdmin } from "../api/Admin.ts"
import { ask } from "../parts/Ask.tsx"
import { codeOf, explainFailure } from "../parts/ExplainFailure.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { say } from "../parts/Messages.tsx"
import { Switch } from "../parts/Switch.tsx"
import { useOptions } from "../settings/useOptions.ts"
import { KeptForm, type Sending, Submit } from "../unsent/KeptForm.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { secondFactor } from "../words/en/secondFactor.ts"
import { useWords } from "../words/Words.ts"
import { askAboutLockouts } from "./Lockouts.tsx"
import { RequireProvider } from "./RequireProvider.tsx"

type Sso = Entity<"SingleSignOn">

const queryKey = ["admin", "sso"]

const ProviderForm = ({ provider, redirectUri }: Sso): ReactNode => {
  const words = useWords()
  const texts = useTexts("secondFactor", secondFactor)
  const call = useAdmin()
  const queries = useQueryClient()
  const send = async (method: "DELETE" | "PUT", change?: object): Promise<void> => {
    queries.setQueryData(queryKey, (await call(method, "sso", change)).data)
    say(words.saved)
  }
  const ending = provider?.required === true ? [texts.requirement.ends] : []
  const save = async (form: FormData, { resume }: Sending<void>): Promise<false | void> => {
    const fields = Object.fromEntries(form)
    if (provider === null) return send("PUT", fields)
    const issuer = Issuers.ofTyped(fields["issuer"] as string)
    const changesIssuer = !Issuers.isSame(issuer, provider.issuer)
    const changesClient = (fields["clientId"] as string).trim() !== provider.clientId
    const act = (): void => resume(send("PUT", { ...fields, endsRequirement: provider.required }))
    if (changesIssuer || changesClient) {
      const meanings = [changesIssuer ? texts.lockouts.otherIssuer : texts.lockouts.otherClient, ...ending]
      askAboutLockouts({ after: { issuer }, changesClient, meanings, yes: words.save, act })
      return false
    }
    return send("PUT", fields).catch((error: unknown) => {
      if (codeOf(error) !== "sso_required" || !provider.required) throw error
      ask({ text: [...ending, texts.lockouts.uncheckedSecret].join(" "), yes: words.save, no: words.cancel }, act)
      return false as const
    })
  }

  const fields = [
    ["name", texts.providerName, { defaultValue: provider?.name, maxLength: 50, dir: "auto" }],
    ["issuer", texts.issuer, {
      defaultValue: provider?.issuer,
      inputMode: "url",
      placeholder: "https://id.example.org"
    }],
    ["clientId", texts.clientId, { defaultValue: provider?.clientId }],
    ["clientSecret", texts.clientSecret, {
      type: "password",
      autoComplete: "new-password",
      ...(provider === null ? {} : { required: false, placeholder: texts.unchanged })
    }]
  ] as const
  const turnOff = (): void =>
    askAboutLockouts({
      after: {},
      meanings: [texts.offMeaning, ...ending],
      yes: texts.turnOff,
      act: () => void send("DELETE").catch((error: unknown) => say(explainFailure(error, words)))
    })
  return (
    <KeptForm name="sso" save={save}>
      <div className="field">
        <p className="quiet">{texts.register}</p>
        <p className="secret" dir="ltr">{redirectUri}</p>
      </div>
      {fields.map(([name, label, more]) => (
        <div className="field" key={name}>
          <label htmlFor={`sso-${name}`}>{label}</label>
          <input id={`sso-${name}`} name={name} className="input" autoComplete="off" dir="ltr" required {...more} />
        </div>
      ))}
      <label className="choice">
        <input type="checkbox" name="admitsEverybody" defaultChecked={provider?.admitsEverybody} />
        <span>
          {texts.admits}
          <span className="field-hint">{texts.admitsHint}</span>
        </span>
      </label>
      <Submit action={words.save}>
        {provider !== null && <button type="button" className="button" onClick={turnOff}>{texts.turnOff}</button>}
      </Submit>
    </KeptForm>
  )
}

export default function LogInSection(): ReactNode {
  const { panels } = useTexts("admin", admin)
  const texts = useTexts("secondFactor", secondFactor)
  const call = useAdmin()
  const queries = useQueryClient()
  const { query, save } = useOptions()
  const sso = useQuery({ queryKey, queryFn: async () => (await call("GET", "sso")).data })
  return (
    <>
      <Panel title={panels.staff}>
        <Loaded query={query}>
          {({ staffSecondFactor }) => (
            <Switch
              label={texts.require}
              hint={texts.requireHint}
              isOn={staffSecondFactor}
              onChange={(isOn) => void save({ staff_second_factor: isOn })}
            />
          )}
        </Loaded>
      </Panel>
      <Panel title={texts.sso} hint={panels.ssoHint}>
        <Loaded query={sso}>
          {(found) => <ProviderForm key={JSON.stringify({ ...found.provider, required: null })} {...found} />}
        </Loaded>
      </Panel>
      {sso.data?.provider && (
        <Panel title={texts.requirement.passwords}>
          <RequireProvider
            key={`${sso.data.provider.issuer} ${sso.data.provider.clientId}`}
            provider={sso.data.provider}
            onSaved={(now) => queries.setQueryData(queryKey, now)}
          />
        </Panel>
      )}
    </>
  )
}
