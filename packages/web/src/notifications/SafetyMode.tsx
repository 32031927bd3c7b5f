/** The switch against a pile-on. */
import "../styles/notifications.css"
import { type Duration, durations } from "@rookery/domain/notifications/SafetyMode"
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useAdmin } from "../api/Admin.ts"
import type { Result } from "../api/Api.ts"
import { whenFresh } from "../api/Reloading.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { say } from "../parts/Messages.tsx"
import * as Times from "../words/Times.ts"
import { useLocale, useWords } from "../words/Words.ts"
import { notifiedOf } from "./Texts.ts"

type State = Result<"GET", "/api/x/safety_mode">

const path = "/api/x/safety_mode"
const queryKey = ["safety-mode"]

const Controls = ({ endsAt }: State): ReactNode => {
  const words = useWords()
  const { code } = useLocale()
  const texts = notifiedOf(words).safety
  const call = useAdmin()
  const queries = useQueryClient()
  const { isPending, mutate } = useMutation({
    mutationFn: (duration: Duration | null) =>
      duration === null ? call("DELETE", path) : call("PUT", path, { duration, hold_recent: true }),
    networkMode: "always",
    onError: (error) => say(explainFailure(error, words)),
    onSettled: () => whenFresh(queries)
  })
  const choices: ReadonlyArray<Duration | null> = endsAt === null ? durations : [null]
  return (
    <section className="safety-mode">
      <strong aria-live="polite">
        {endsAt === null ? texts.title : texts.until(Times.full(Date.parse(endsAt), code))}
      </strong>
      <p className="quiet">{texts.hint}</p>
      <p className="form-actions">
        {choices.map((choice) => (
          <button
            key={choice ?? "off"}
            type="button"
            className="button"
            disabled={isPending}
            onClick={() => mutate(choice)}
          >
            {texts[choice ?? "off"]}
          </button>
        ))}
      </p>
    </section>
  )
}

const useSafetyMode = () => {
  const call = useAdmin()
  return useQuery({ queryKey, queryFn: async () => (await call("GET", path)).data, staleTime: 0 })
}

export const SafetyMode = (): ReactNode => {
  const query = useSafetyMode()
  return <Loaded query={query}>{({ endsAt }) => <Controls endsAt={endsAt} />}</Loaded>
}

/** Shows nothing while safety mode is off. */
export const ActiveSafetyMode = (): ReactNode => {
  const endsAt = useSafetyMode().data?.endsAt
  return endsAt && <Controls endsAt={endsAt} />
}
