/** How well "For you" ranks on this server, and the weights that it uses. */
import "../styles/forYou.css"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { Panel } from "../admin/Panel.tsx"
import { Table } from "../admin/Table.tsx"
import { useAdmin } from "../api/Admin.ts"
import type { Entity } from "../api/Api.ts"
import { isOwner } from "../auth/Roles.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { Switch } from "../parts/Switch.tsx"
import { useOptions } from "../settings/useOptions.ts"
import { useOwnAccount } from "../settings/useOwnAccount.ts"
import { useTexts } from "../words/Areas.ts"
import { forYou } from "../words/en/forYou.ts"
import { useLocale } from "../words/Words.ts"

type Tuning = Entity<"ForYouTuning">

const Figures = ({ hitRate, popularityHitRate, trials, weights }: Tuning): ReactNode => {
  const { code } = useLocale()
  const { reasons, tuning: texts } = useTexts("forYou", forYou)
  const names = { ...reasons, ...texts.sources }
  const percent = new Intl.NumberFormat(code, { style: "percent" })
  return (
    <>
      <Panel title={texts.hitRate} hint={texts.about}>
        {hitRate === null || popularityHitRate === null ? <p>{texts.none}</p> : (
          <dl className="hit-rates">
            {[
              [texts.hitRate, percent.format(hitRate)],
              [texts.popularity, percent.format(popularityHitRate)],
              [texts.trials, trials.toLocaleString(code)]
            ].map(([name, value]) => (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{value}</dd>
              </div>
            ))}
          </dl>
        )}
      </Panel>
      <section className="admin-block">
        <header>
          <h2>{texts.weights}</h2>
          <p className="quiet">{texts.weightsHint}</p>
        </header>
        <Table columns={[texts.source, texts.weight, texts.origin]}>
          {weights.map(({ origin, source, weight }) => (
            <tr key={source}>
              <td>{names[source]}</td>
              <td>{weight.toLocaleString(code, { maximumSignificantDigits: 3 })}</td>
              <td>{texts.origins[origin]}</td>
            </tr>
          ))}
        </Table>
      </section>
    </>
  )
}

const Learning = (): ReactNode => {
  const { tuning: texts } = useTexts("forYou", forYou)
  const { query, save } = useOptions()
  return (
    <Panel title={texts.learning}>
      <Loaded query={query}>
        {({ forYouLearning }) => (
          <Switch
            label={texts.learn}
            hint={texts.learnHint}
            isOn={forYouLearning}
            onChange={(isOn) => void save({ for_you_learning: isOn })}
          />
        )}
      </Loaded>
    </Panel>
  )
}

export default function TuningSection(): ReactNode {
  const call = useAdmin()
  const query = useQuery({
    queryKey: ["admin", "for_you"],
    queryFn: async () => (await call("GET", "for_you")).data
  })
  const { data: own } = useOwnAccount()
  return (
    <>
      {isOwner(own) && <Learning />}
      <Loaded query={query}>{(tuning) => <Figures {...tuning} />}</Loaded>
    </>
  )
}
