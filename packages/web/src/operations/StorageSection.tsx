/** How full the disks are, who uses the space, and the owner's quota for members. */
import { sizeIn } from "@rookery/domain/health/Problems"
import { quotaMegabytesMax } from "@rookery/domain/instance/OptionLimits"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { Panel } from "../admin/Panel.tsx"
import { Table } from "../admin/Table.tsx"
import { useAdmin } from "../api/Admin.ts"
import type { Entity } from "../api/Api.ts"
import { isOwner } from "../auth/Roles.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { useOptions } from "../settings/useOptions.ts"
import { useOwnAccount } from "../settings/useOwnAccount.ts"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { useLocale, useWords } from "../words/Words.ts"

type Disk = Storage["disks"][number]

type Storage = Entity<"Storage"> & { readonly isPartial: boolean }

const DiskMeter = ({ folder, freeBytes, reserveBytes, totalBytes }: Disk): ReactNode => {
  const { code } = useLocale()
  const texts = useTexts("admin", admin).storage
  const free = texts.free(sizeIn(freeBytes, code), sizeIn(totalBytes, code))
  return (
    <div className="admin-disk" data-low={freeBytes < 2 * reserveBytes}>
      <strong>{free}</strong>
      <progress max={totalBytes} value={totalBytes - freeBytes} aria-label={free} />
      <p className="quiet">{texts.reserve(sizeIn(reserveBytes, code))}</p>
      <code className="quiet" dir="ltr">{folder}</code>
    </div>
  )
}

const Quota = (): ReactNode => {
  const [words, texts, { query, save }] = [useWords(), useTexts("admin", admin).storage, useOptions()]
  const submit = (form: FormData): Promise<boolean> => save({ quota_megabytes: Number(form.get("megabytes")) })
  return (
    <Panel title={texts.quota} hint={texts.quotaHint}>
      <Loaded query={query}>
        {({ quotaMegabytes }) => (
          <KeptForm name="options/quota" save={submit}>
            <div className="field">
              <label htmlFor="quota">{texts.megabytes}</label>
              <input
                id="quota"
                className="input"
                name="megabytes"
                type="number"
                min={0}
                max={quotaMegabytesMax}
                required
                defaultValue={quotaMegabytes}
                aria-describedby="quota-hint"
              />
              <p className="field-hint" id="quota-hint">{texts.megabytesHint}</p>
            </div>
            <Submit action={words.save} className="button" />
          </KeptForm>
        )}
      </Loaded>
    </Panel>
  )
}

const Board = ({ accounts, databaseBytes, disks, isPartial, mediaBytes, unmeasured }: Storage): ReactNode => {
  const { code } = useLocale()
  const texts = useTexts("admin", admin).storage
  const own = useOwnAccount().data
  return (
    <>
      <Panel title={texts.space}>
        <div className="form">
          {disks.map((disk) => <DiskMeter key={disk.folder} {...disk} />)}
          <p>{texts.used(sizeIn(mediaBytes, code), sizeIn(databaseBytes, code))}</p>
          {unmeasured > 0 && <p className="quiet">{texts.unmeasured(unmeasured.toLocaleString(code))}</p>}
          {isPartial && <p className="field-error">{texts.partial}</p>}
        </div>
      </Panel>
      {isOwner(own) && <Quota />}
      {accounts.length > 0 && (
        <section className="admin-block">
          <header>
            <h2>{texts.largest}</h2>
            <p className="quiet">{texts.largestHint}</p>
          </header>
          <Table columns={[texts.account, texts.size]}>
            {accounts.map(({ bytes, id, uploads, username }) => (
              <tr key={id}>
                <td>
                  <a href={`/admin/people/${id}`} dir="auto">@{username}</a>
                </td>
                <td className="table-short">
                  {sizeIn(bytes, code)} <span className="quiet">· {texts.uploads(uploads.toLocaleString(code))}</span>
                </td>
              </tr>
            ))}
          </Table>
        </section>
      )}
    </>
  )
}

export default function StorageSection(): ReactNode {
  const call = useAdmin()
  const query = useQuery({
    queryKey: ["admin", "storage"],
    queryFn: async (): Promise<Storage> => {
      const { data, headers } = await call("GET", "storage")
      return { ...data, isPartial: headers.has("x-rookery-partial") }
    },
    staleTime: 0
  })
  return <Loaded query={query}>{(storage) => <Board {...storage} />}</Loaded>
}
