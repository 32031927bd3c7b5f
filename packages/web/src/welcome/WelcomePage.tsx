/** Leads a new member through name, picture and whom to follow. Each step is saved by itself, and can be left out. */
import { type ReactNode, useEffect } from "react"
import "../styles/forms.css"
import "../styles/welcome.css"
import { useMe } from "../auth/Accounts.ts"
import { nextIn } from "../logIn/Return.ts"
import { leave as goBack, navigate } from "../navigation/History.ts"
import { Moved } from "../navigation/Moved.tsx"
import type { PageProps } from "../navigation/Page.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { useOwnAccount } from "../settings/useOwnAccount.ts"
import { useTexts } from "../words/Areas.ts"
import { firstSteps } from "../words/en/community/firstSteps.ts"
import { setPostponed } from "./Postponed.tsx"
import { NameStep, PeopleStep, PictureStep } from "./Steps.tsx"

const steps = [NameStep, PictureStep, PeopleStep]

export default function WelcomePage({ query }: PageProps): ReactNode {
  const texts = useTexts("firstSteps", firstSteps)
  const { id } = useMe()!
  const ownAccount = useOwnAccount()
  const isForLater = query.has("later")
  useEffect(() => setPostponed(id, isForLater), [id, isForLater])
  if (isForLater) return <Moved to={nextIn(query)} />
  // Each step has an address, so that Back and a reload work.
  const index = Math.max(0, steps.findIndex((_, i) => query.get("step") === String(i + 1)))
  const next = (): void => navigate(`/welcome?${new URLSearchParams({ step: String(index + 2), next: nextIn(query) })}`)
  const Step = steps[index]!
  const leave = (): void => navigate(nextIn(query), { replace: true })
  return (
    <>
      <PageHeader title={texts.title}>
        <button type="button" className="button" onClick={leave}>{texts.skip}</button>
      </PageHeader>
      <div className="first-steps-progress">
        <span className="quiet">{texts.step(index + 1, steps.length)}</span>
        {steps.map((_, i) => <i key={i} data-reached={i <= index} />)}
      </div>
      <Loaded query={ownAccount}>
        {(own) => (
          <Step
            own={own}
            onNext={index + 1 < steps.length ? next : leave}
            onBack={goBack}
          />
        )}
      </Loaded>
    </>
  )
}
